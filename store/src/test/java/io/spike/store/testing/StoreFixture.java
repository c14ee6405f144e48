package io.spike.store.testing;

import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.SecretValueAccess;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.DiskFaultHook;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantMutation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/** An initialized, unsealed store without a cluster. Proposals are applied directly and recorded for replay. */
public final class StoreFixture implements AutoCloseable {

  public static final Caller ALICE = new Caller("spiffe://spike.ist/spike/pilot/role/superuser", "superuser",
      "127.0.0.1");
  public static final long START = 1_800_000_000_000_000_000L;
  private static final long FIVE_MINUTES = 5L * 60 * 1_000_000_000;

  /** One Raft entry as it was applied. */
  public record Applied(RaftPosition at, byte[] batch) {}

  public final EventStore store;
  public final List<Applied> raftLog = new ArrayList<>();
  private final byte[] root = Crypto.random(32);
  /** The leader's clock, which tests may advance. */
  public long clock = START;
  private long index;
  private int requests;
  private long pruned;

  private StoreFixture(EventStore store) {
    this.store = store;
  }

  /** A fresh cluster of one in {@code directory}, ready for secrets. */
  public static StoreFixture initialized(Path directory) {
    StoreFixture fixture = uninitialized(directory);
    fixture.initialize();
    return fixture;
  }

  /** Like {@link #initialized(Path)}, but reports every file change to {@code watch}. */
  public static StoreFixture initialized(Path directory, DiskFaultHook watch) {
    StoreFixture fixture = uninitialized(directory, watch);
    fixture.initialize();
    return fixture;
  }

  /** A store that has not been initialized. */
  public static StoreFixture uninitialized(Path directory) {
    return uninitialized(directory, DiskFaultHook.NONE);
  }

  private static StoreFixture uninitialized(Path directory, DiskFaultHook watch) {
    try {
      return new StoreFixture(EventStore.open(directory, watch));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void initialize() {
    accept(initializeProposal());
    unseal(store);
    accept(store.controlProposals().recordShardsDistributed(ALICE, 1));
  }

  /** An initialization proposal under this fixture's root key, with a new cluster ID. */
  public byte[] initializeProposal() {
    try (RootKey key = new RootKey(SecretBytes.copyOf(root), Crypto.random(16), 1)) {
      return ClusterProposals.initialize(key, 2, List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)),
          Crypto.random(32), FeatureLevel.FIRST, ALICE);
    }
  }

  public byte[] rootKey() {
    return root.clone();
  }

  /** Unseals another store of the same cluster. */
  public void unseal(EventStore other) {
    if (!other.sealManager().unseal(SecretBytes.copyOf(root))) {
      throw new AssertionError("the fixture's root key was refused");
    }
  }

  /** Applies proposals as one Raft entry. */
  public List<Outcome> apply(byte[]... proposals) {
    return applyBatch(BatchFrame.encode(clock++, List.of(proposals)));
  }

  /** Applies the bytes of one Raft entry. */
  public List<Outcome> applyBatch(byte[] batch) {
    try {
      RaftPosition at = new RaftPosition(1, index++);
      raftLog.add(new Applied(at, batch));
      return BatchFrame.decodeOutcomes(store.replica().apply(at, batch)).stream().map(Outcome::decode).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Applies one proposal that must be accepted. */
  public Outcome.Accepted accept(byte[] proposal) {
    Outcome outcome = apply(proposal).getFirst();
    if (outcome instanceof Outcome.Accepted accepted) {
      return accepted;
    }
    throw new AssertionError("refused: " + outcome);
  }

  /** Applies one proposal that must be rejected for this reason and leave the state unchanged. */
  public void refuse(byte[] proposal, Refusal reason) {
    byte[] before = store.state().root();
    Outcome outcome = apply(proposal).getFirst();
    boolean expected = outcome instanceof Outcome.Refused refused && refused.refusal().equals(reason);
    if (!expected || !Arrays.equals(store.state().root(), before)) {
      throw new AssertionError("not refused by " + reason + ": " + outcome);
    }
  }

  /** Encrypts a mutation in a tenant under a new request ID. */
  public byte[] encrypt(int tenant, Mutation mutation) {
    return encrypt(tenant, "request-" + ++requests, mutation);
  }

  /** Encrypts mutations under the given request ID. */
  public byte[] encrypt(int tenant, String requestId, Mutation... mutations) {
    return store.requestProposals().encrypt(tenant, ALICE, requestId, clock + FIVE_MINUTES, store.state(),
        List.of(mutations));
  }

  /** A mutation that writes {@code json} at {@code path}. */
  public static Mutation write(String path, String json) {
    return Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
        json.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes and returns the new version's number. */
  public long put(int tenant, String path, String json) {
    return accept(encrypt(tenant, write(path, json))).versions().getFirst();
  }

  /** Creates a tenant and returns its number. */
  public int createTenant(String name) {
    accept(encrypt(0, new TenantMutation.CreateTenant(name)));
    return store.tenants().number(name).orElseThrow();
  }

  /** Prunes all values that are past the history retention period, resuming from the last call, as a leader does. */
  public void prune() {
    long end = store.prunableValues().newestPrunableSequence(store.state());
    while (pruned < end) {
      PrunableValues.ScanResult step = store.prunableValues().scan(pruned, end, 1000);
      step.mutations().forEach((tenant, mutations) -> accept(
          encrypt(tenant, "request-" + ++requests, mutations.toArray(Mutation[]::new))));
      pruned = step.upTo();
    }
  }

  /** The value of a live version (0 for the current one), or an empty string if there is none. */
  public String value(int tenant, String path, long version) {
    return store.secrets().find(tenant, path).flatMap(s -> s.live(version)).flatMap(SecretValueAccess.of(store)::value)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse("");
  }

  @Override
  public void close() {
    store.close();
  }
}
