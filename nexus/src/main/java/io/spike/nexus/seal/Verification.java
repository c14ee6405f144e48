package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.UnopenableException;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Proves to Bootstrap, ours or SPIKE's, that the cluster holds its root key; the first such
 * call initializes the cluster. Answered only under the applied root key, and only after all Keepers hold their
 * shard; until then 503, which Bootstrap repeats. Thread-safe.
 */
public final class Verification {

  private static final byte[] NO_AAD = {};
  /** Handing out shards takes well under a second when all Keepers are there; Bootstrap calls again. */
  private static final Duration WAIT = Duration.ofSeconds(3);

  private final EventStore store;
  private final Initialization initialization;
  private final UnsealLoop unsealing;
  private final String self;

  /**
   * What to verify with.
   *
   * @param collector stays with the caller
   * @param threshold k of the deal that an initialization makes
   * @param shares n of the same
   * @param self this node's SPIFFE ID
   */
  public Verification(EventStore store, RaftNode raft, Reader reader, ShardCollector collector, UnsealLoop unsealing,
      int threshold, int shares, String self) {
    this.store = store;
    this.initialization = new Initialization(store, raft, reader, collector, threshold, shares);
    this.unsealing = unsealing;
    this.self = self;
  }

  /**
   * What collects shards for this and for the {@link UnsealLoop}.
   *
   * @param threshold k while the cluster has no deal
   */
  public static ShardCollector collector(EventStore store, KeeperClient keepers, int threshold) {
    return new ShardCollector(keepers, threshold, () -> ShareSets.distributed(store));
  }

  /**
   * Decrypts under the root key.
   *
   * @param encrypted nonce, ciphertext and tag, one behind the other
   * @return SHA-256 of the plaintext, hexadecimal
   * @throws Failure where it does not open, or not all Keepers hold their shard yet
   */
  public Result<String> verify(Call call, byte[] encrypted) throws Exception {
    if (store.state().cluster() == null) {
      Caller caller = new Caller(self, "verify call of " + call.principal(), "");
      initialization.with(candidate -> open(candidate, encrypted).isPresent(), caller, call.deadline());
    }
    awaitDistributed(Instant.now().plus(WAIT));
    if (!store.isUnsealed()) {
      unsealing.hurry();
      throw Failure.notReady(Reason.SEALED, "this node is not yet unsealed");
    }
    byte[] text;
    try (SecretBytes root = store.rootKey().duplicate()) {
      text = open(root, encrypted).orElseThrow(() -> Failure.of(ErrorCode.API_INTERNAL_ERROR,
          "the ciphertext does not open under the root key of this cluster"));
    }
    try {
      return new Result<>(HexFormat.of().formatHex(Crypto.sha256(text)), store.state().position());
    } finally {
      Crypto.wipe(text);
    }
  }

  private void awaitDistributed(Instant deadline) throws Exception {
    try {
      while (!isDistributed()) {
        Await.on(store.await(store.state().sequence() + 1), deadline);
      }
    } catch (TimeoutException _) {
      throw Failure.notReady(Reason.UNINITIALIZED, "not all Keepers hold their shard yet");
    }
  }

  private boolean isDistributed() {
    Cluster cluster = store.state().cluster();
    return cluster != null && cluster.distributed();
  }

  private static Optional<byte[]> open(SecretBytes key, byte[] encrypted) {
    try {
      return Optional.of(Crypto.decrypt(key, NO_AAD, encrypted, 0));
    } catch (UnopenableException _) {
      return Optional.empty();
    }
  }
}
