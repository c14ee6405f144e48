package io.spike.bench.alone;

import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.TenantMutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One node's store for benchmarks, initialized and unsealed, without a cluster: Raft entries are applied directly. An
 * entry is a batch of proposals, which are encrypted write requests. The root key is a public constant. Any thread may
 * encrypt; only one may apply.
 */
public final class InProcessStore implements AutoCloseable {

  public static final Caller CALLER = new Caller("spiffe://spike.ist/spike/pilot/role/superuser", "superuser",
      "127.0.0.1");
  /** The leader's initial clock, in nanoseconds since 1970. */
  public static final long START_NANOS = 1_800_000_000_000_000_000L;
  private static final long FIVE_MINUTES = 300_000_000_000L;

  private final EventStore store;
  private final List<byte[]> initialEntries = new ArrayList<>();
  private long nextRaftIndex;

  private InProcessStore(EventStore store) {
    this.store = store;
  }

  /**
   * A new cluster's store.
   *
   * @param tenants number of tenants, including the system tenant; numbered from 0
   */
  public static InProcessStore create(Path directory, int tenants) throws IOException {
    InProcessStore inProcess = new InProcessStore(EventStore.open(directory));
    try (RootKey root = new RootKey(rootKey(), Crypto.random(16), 1)) {
      inProcess
          .applyInitialProposal(ClusterProposals.initialize(root, 2,
              List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)),
              Crypto.random(32), FeatureLevel.FIRST, CALLER));
    }
    inProcess.unseal();
    inProcess.applyInitialProposal(inProcess.store.controlProposals().recordShardsDistributed(CALLER, 1));
    for (int i = 1; i < tenants; i++) {
      inProcess.applyInitialProposal(
          inProcess.encrypt(0, "tenant-" + i, START_NANOS, new TenantMutation.CreateTenant("tenant-" + i)));
    }
    return inProcess;
  }

  /** Recreates a cluster's store from its initial entries. */
  public static InProcessStore create(Path directory, List<byte[]> initialEntries) throws IOException {
    InProcessStore inProcess = new InProcessStore(EventStore.open(directory));
    for (byte[] entry : initialEntries) {
      inProcess.applyInitialEntry(entry);
      if (!inProcess.store.sealManager().isUnsealed()) {
        inProcess.unseal();
      }
    }
    return inProcess;
  }

  /** The root key that all runs share; the caller closes it. */
  public static SecretBytes rootKey() {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) 7);
    return SecretBytes.copyOf(bytes);
  }

  private void unseal() {
    if (!store.sealManager().unseal(rootKey())) {
      throw new IllegalStateException("cannot unseal the store with its own root key");
    }
  }

  /** Applies immediately, because later proposals are encrypted with the keys that it creates. */
  private void applyInitialProposal(byte[] proposal) throws IOException {
    applyInitialEntry(BatchFrame.encode(START_NANOS, List.of(proposal)));
  }

  private void applyInitialEntry(byte[] entry) throws IOException {
    initialEntries.add(entry);
    applyOrThrow(entry);
  }

  public EventStore store() {
    return store;
  }

  /** The initial Raft entries. */
  public List<byte[]> initialEntries() {
    return List.copyOf(initialEntries);
  }

  /**
   * Encrypts a mutation against the store's current state.
   *
   * @param clock of the encrypting node, in nanoseconds since 1970
   */
  public byte[] encrypt(int tenant, String request, long clock, Mutation mutation) {
    return store.requestProposals().encrypt(tenant, CALLER, request, clock + FIVE_MINUTES, store.state(),
        List.of(mutation));
  }

  /** Applies one Raft entry in {@link BatchFrame} format; returns its proposals' outcomes. */
  public byte[] apply(byte[] entry) throws IOException {
    return store.replica().apply(new RaftPosition(1, nextRaftIndex++), entry);
  }

  /** As {@link #apply}, but every proposal must succeed. */
  public void applyOrThrow(byte[] entry) throws IOException {
    for (byte[] outcome : BatchFrame.decodeOutcomes(apply(entry))) {
      if (!(Outcome.decode(outcome) instanceof Outcome.Accepted)) {
        throw new IllegalStateException("a proposal was rejected: " + Outcome.decode(outcome));
      }
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
