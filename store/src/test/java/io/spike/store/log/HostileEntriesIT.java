package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.checkpoint.CheckpointDecider;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.ProposalReader;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.secret.PruneDecider;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No accepted entry may crash a node, sealed or unsealed, when it is applied or at a later unseal. Unrelated tenants
 * must be served as before.
 */
@Tag("faults")
class HostileEntriesIT {

  private static final int ROUNDS = Integer.getInteger("spike.property.hostile", 600);
  private static final int CHECK_INTERVAL = 100;
  /** This run starts with compaction on, which random entries rarely achieve. */
  private static final long COMPACTED_SEED = 12;
  private static final String CALLER = "spiffe://spike.ist/steady";

  /** The kinds for which no hostile proposal can be accepted, with the reason. */
  private static final Map<EntryKind, String> NEVER_ACCEPTED = Map.of(
      EntryKind.INITIALIZED, "the store is already initialized",
      EntryKind.ROOT_ROTATION_CLOSED, "all keys must be rewrapped first, and only the target tenant's are",
      EntryKind.EPOCH_STARTED, "only a restore produces it",
      EntryKind.TENANT_ERASED, "the target tenant is kept, or its other entries would be rejected",
      EntryKind.TENANT_KEYS_ERASED, "no tenant is erased",
      EntryKind.TENANT_PAYLOADS_ERASED, "no tenant is erased",
      EntryKind.TENANT_ERASURE_CERTIFIED, "no tenant is erased",
      EntryKind.LOG_COMPACTED, "it needs the log key's signature",
      EntryKind.CHECKPOINTED, "it needs the log key's signature on the current tree");
  private static final Set<EntryKind> ACCEPTED = EnumSet.noneOf(EntryKind.class);

  @TempDir
  private Path directory = Path.of("");

  /** A kind that is always rejected proves nothing, so each kind must be accepted in some round of some seed. */
  @AfterAll
  static void assertEveryPossibleKindWasAccepted() {
    assertThat(ACCEPTED).as("kinds for which a hostile proposal was accepted").isEqualTo(
        EnumSet.complementOf(EnumSet.copyOf(NEVER_ACCEPTED.keySet())));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 4, 6, 8, 10, COMPACTED_SEED})
  void maliciousLogEntriesNeitherCrashNodesNorAffectOtherTenants(long seed) throws IOException {
    Random random = new Random(seed);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("unsealed"));
        EventStore sealed = EventStore.open(directory.resolve("sealed"))) {
      int steady = f.createTenant("steady");
      int target = f.createTenant("target");
      f.put(steady, "steady", "{\"a\":1}");
      f.put(target, "target-0", "{}");
      f.accept(f.encrypt(steady,
          Mutation.of("steady", new PolicyCommand.WritePolicy(OptionalLong.empty()),
              new PolicyText("^" + CALLER + "$", "^steady$",
                  List.of(Permission.READ), PatternForm.INNER).encode())));
      if (seed == COMPACTED_SEED) {
        for (int level = FeatureLevel.FIRST; level < FeatureLevel.NEWEST; level++) {
          f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
        }
        f.accept(f.encrypt(0, Mutation.of("", new StorageConfigured(0, false))));
      }
      int copied = 0;
      try (HostileProposals hostile = new HostileProposals(f.store, f.rootKey(), target, "steady", random)) {
        for (int round = 1; round <= ROUNDS; round++) {
          EntryKind kind = EntryKind.values()[random.nextInt(EntryKind.values().length)];
          if (kind == EntryKind.FEATURE_LEVEL_RAISED && seed % 2 == 1
              || (kind == EntryKind.ROOT_ROTATION_STARTED || kind == EntryKind.STORAGE_CONFIGURED)
                  && round < ROUNDS / 2) {
            // These entries cause many later proposals to be rejected.
            continue;
          }
          f.clock += random.nextInt(30) == 0
              ? PruneDecider.HISTORY_PERIOD_NANOS
              : 2 * CheckpointDecider.MIN_INTERVAL_NANOS;
          byte[] proposal = hostile.next(kind, random.nextBoolean() ? steady : target, f.clock);
          if (f.apply(proposal).getFirst() instanceof Outcome.Accepted) {
            ACCEPTED.add(kind);
          }
          // A freeze would mask every later proposal.
          while (f.store.state().isFrozen()) {
            if (f.apply(hostile.next(EntryKind.UNFROZEN, 0, f.clock)).getFirst() instanceof Outcome.Accepted) {
              ACCEPTED.add(EntryKind.UNFROZEN);
            }
          }
          unseal(f);
          copied = copy(f, sealed, copied);
          if (round % CHECK_INTERVAL == 0) {
            assertServed(f.store, steady);
            f.unseal(sealed);
            assertServed(sealed, steady);
            sealed.sealManager().seal();
            f.put(steady, "steady", "{\"a\":1}");
          }
        }
      }
      assertThat(f.store.sealManager().skippedEntries()).isPositive();
    }
  }

  @Test
  void storeWithoutSystemKeysStaysSealed() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("sound"));
        EventStore store = EventStore.open(directory.resolve("faulty"))) {
      Proposal valid = ProposalReader.decode(ByteString.copyFrom(f.initializeProposal())).orElseThrow();
      EncryptedCommand command = valid.commands().getFirst();
      Payload none = Payload.unencrypted(PayloadType.KEYS, WrappedKey.encode(List.of()));
      EncryptedCommand faulty = new EncryptedCommand(command.command(), command.stream(), 1, List.of(),
          List.of(command.payload(PayloadType.DESCRIPTOR).orElseThrow(),
              new EncryptedPayload(new PayloadInfo(PayloadType.KEYS, none.size(), none.commitment()), none.stored())));
      store.replica().apply(new RaftPosition(1, 0), BatchFrame.encode(f.clock,
          List.of(new Proposal(0, valid.actor(), valid.request(), 0, 0, 0, 1, List.of(faulty)).encode())));
      assertThatThrownBy(() -> f.unseal(store)).isInstanceOf(IllegalStateException.class)
          .hasMessage("cannot unwrap the keys of the system tenant");
      assertThat(store.sealManager().isUnsealed()).isFalse();
    }
  }

  /** Unseals the cluster if a hostile proposal sealed it. */
  private static void unseal(StoreFixture f) {
    if (f.store.state().requireCluster().sealed()) {
      try (SecretBytes root = SecretBytes.copyOf(f.rootKey())) {
        f.accept(f.store.controlProposals().unseal(root, StoreFixture.ALICE, KeySource.KEEPERS, ""));
      }
      f.unseal(f.store);
    }
  }

  private static int copy(StoreFixture f, EventStore sealed, int from) throws IOException {
    for (int i = from; i < f.raftLog.size(); i++) {
      sealed.replica().apply(new RaftPosition(1, i), f.raftLog.get(i).batch());
    }
    assertThat(sealed.state().root()).isEqualTo(f.store.state().root());
    return f.raftLog.size();
  }

  private static void assertServed(EventStore store, int steady) {
    assertThat(store.tenants().number("steady")).contains(steady);
    assertThat(store.secrets().paths("", store.state())).contains("tenants/steady/steady");
    assertThat(store.secrets().find(steady, "steady").flatMap(secret -> secret.live(0))
        .flatMap(SecretValueAccess.of(store)::value))
        .map(value -> new String(value, StandardCharsets.UTF_8)).contains("{\"a\":1}");
    assertThat(store.policies().findAllowingPolicy(CALLER, "tenants/steady/steady", Permission.READ))
        .map(ActivePolicy::name)
        .contains("steady");
    assertThat(store.policies().findAllowingPolicy(CALLER, "tenants/steady/steady", Permission.WRITE)).isEmpty();
  }
}
