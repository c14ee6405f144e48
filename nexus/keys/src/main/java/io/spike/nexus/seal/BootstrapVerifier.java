package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Proves to the Bootstrap program, which generated the root key, that the cluster holds that key; the first such call
 * initializes the cluster. Succeeds only with the applied root key and after all Keepers (shard-holding servers) have
 * their shard; until then it returns 503, which Bootstrap retries. Thread-safe.
 */
public final class BootstrapVerifier {

  private static final byte[] NO_AAD = {};
  /** Distributing shards takes well under a second if all Keepers are up; otherwise Bootstrap retries. */
  private static final Duration DISTRIBUTION_TIMEOUT = Duration.ofSeconds(3);

  private final EventStore store;
  private final ClusterInitializer initializer;
  private final UnsealLoop unsealing;
  private final String nodeSpiffeId;

  /**
   * @param collector still owned by the caller
   * @param threshold the Shamir threshold k of the share set created at initialization
   * @param shares its number of shares, n
   * @param nodeSpiffeId this node's SPIFFE ID
   */
  public BootstrapVerifier(EventStore store, RaftNode raft, LogReader reader, ShardCollector collector,
      UnsealLoop unsealing, int threshold, int shares, String nodeSpiffeId) {
    this.store = store;
    this.initializer = new ClusterInitializer(store, raft, reader, collector, threshold, shares);
    this.unsealing = unsealing;
    this.nodeSpiffeId = nodeSpiffeId;
  }

  /** For this class and the {@link UnsealLoop}; {@code threshold} applies while the cluster has no share set. */
  public static ShardCollector newShardCollector(EventStore store, KeeperClient keepers, int threshold) {
    return new ShardCollector(keepers, threshold, () -> ShareSets.distributedCommitments(store));
  }

  /**
   * Decrypts with the root key.
   *
   * @param encrypted nonce, ciphertext and tag, concatenated
   * @return the plaintext's SHA-256 in hex
   * @throws Failure if decryption fails, or not all Keepers hold their shard yet
   */
  public Result<String> verify(Call call, byte[] encrypted) throws Exception {
    if (store.state().cluster() == null) {
      Caller caller = new Caller(nodeSpiffeId, "verify call of " + call.principal(), "");
      initializer.initialize(candidate -> tryDecrypt(candidate, encrypted).isPresent(), caller, call.deadline());
    }
    awaitDistributed(Instant.now().plus(DISTRIBUTION_TIMEOUT));
    if (!store.sealManager().isUnsealed()) {
      unsealing.retryNow();
      throw Failure.notReady(Reason.SEALED, "this node is not unsealed yet");
    }
    byte[] text;
    try (SecretBytes root = RootKeyAccess.of(store).current().duplicate()) {
      text = tryDecrypt(root, encrypted).orElseThrow(() -> Failure.of(ErrorCode.API_INTERNAL_ERROR,
          "the ciphertext cannot be decrypted with this cluster's root key"));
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
        Await.on(store.log().await(store.state().sequence() + 1), deadline);
      }
    } catch (TimeoutException _) {
      throw Failure.notReady(Reason.UNINITIALIZED, "not all Keepers have received their shard yet");
    }
  }

  private boolean isDistributed() {
    Cluster cluster = store.state().cluster();
    return cluster != null && cluster.shardsDistributed();
  }

  private static Optional<byte[]> tryDecrypt(SecretBytes key, byte[] encrypted) {
    try {
      return Optional.of(Crypto.decrypt(key, NO_AAD, encrypted, 0));
    } catch (DecryptionException _) {
      return Optional.empty();
    }
  }
}
