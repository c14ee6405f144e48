package io.spike.store.log;

import static io.spike.store.testing.StoreFixture.ALICE;
import static io.spike.store.testing.StoreFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.rocks.DiskStep;
import io.spike.store.rocks.DiskFaultHook;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Permissions change with policies, the creation of a tenant (including the system tenant), and the end of
 * initialization.
 */
@DisplayName("Invariant 10: a write is authorized by the permissions in effect at its log position")
class Invariant10PermissionsAtCommitTest {

  private static final long FIVE_MINUTES = 5L * 60 * 1_000_000_000;

  @TempDir
  Path directory;

  private static byte[] encrypt(StoreFixture f, int tenant, String request, LogState authorizedBy,
      Mutation... mutations) {
    return f.store.requestProposals().encrypt(tenant, ALICE, request, f.clock + FIVE_MINUTES, authorizedBy,
        List.of(mutations));
  }

  private static Header header(StoreFixture f, Outcome.Accepted accepted) {
    return f.store.log().entry(accepted.sequence()).orElseThrow().header();
  }

  @Test
  void writeAuthorizedWithOutdatedTenantPermissionsIsRejected() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      LogState before = f.store.state();
      int pepsi = f.createTenant("pepsi");
      LogState now = f.store.state();
      assertThat(f.apply(encrypt(f, pepsi, "r", before, write("a", "{}"))))
          .containsExactly(
              new Outcome.Refused(new Refusal.StaleAuthorization(), now.sequence(), StoreFixture.START + 3));
      assertThat(f.store.state().root()).isEqualTo(now.root());

      Outcome.Accepted reauthorized = f.accept(encrypt(f, pepsi, "r", now, write("a", "{}")));
      assertThat(reauthorized.duplicate()).isFalse();
      assertThat(header(f, reauthorized).tenantAuthorization()).isEqualTo(now.authorizationSequence(pepsi))
          .isPositive();
      assertThat(header(f, reauthorized).systemAuthorization()).isEqualTo(now.authorizationSequence(0)).isPositive();
    }
  }

  @Test
  void writeAuthorizedWithOutdatedSystemPermissionsIsRejectedInEveryTenant() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      LogState now = f.store.state();
      Map<Integer, Tenant> without = new HashMap<>(now.tenants());
      without.remove(0);
      LogState older = new LogState(now.raftPosition(), now.sequence(), now.logTime(), now.root(), now.cluster(),
          without,
          now.keyRowCount(), now.lastPermissionChange());
      for (int tenant : new int[]{0, pepsi}) {
        assertThat(f.apply(encrypt(f, tenant, "r" + tenant, older, write("a", "{}")))).first()
            .isInstanceOfSatisfying(Outcome.Refused.class,
                refused -> assertThat(refused.refusal()).isEqualTo(new Refusal.StaleAuthorization()));
      }
    }
  }

  /** The permission change and the writes around it reach a sealed node in one Raft entry. */
  @Test
  void permissionChangeAffectsLaterWritesInSameBatch() throws IOException {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"));
        EventStore sealed = EventStore.open(directory.resolve("b"))) {
      for (StoreFixture.Applied applied : f.raftLog) {
        sealed.replica().apply(applied.at(), applied.batch());
      }
      LogState before = f.store.state();
      byte[] creation = f.encrypt(0, new TenantMutation.CreateTenant("pepsi"));
      f.accept(creation);
      int pepsi = f.store.tenants().number("pepsi").orElseThrow();
      byte[] system = encrypt(f, 0, "in the system tenant", before, write("a", "{}"));
      byte[] old = encrypt(f, pepsi, "r", before, write("a", "{}"));
      byte[] current = encrypt(f, pepsi, "r", f.store.state(), write("a", "{}"));

      byte[] reply = sealed.replica().apply(new Replica.RaftPosition(1, 100),
          BatchFrame.encode(f.clock, List.of(old, system, creation, old, current)));
      List<Outcome> outcomes = BatchFrame.decodeOutcomes(reply).stream().map(Outcome::decode).toList();
      assertThat(refusal(outcomes.get(0))).isEqualTo(new Refusal.TenantUnknown());
      assertThat(outcomes.get(1)).isInstanceOf(Outcome.Accepted.class);
      assertThat(outcomes.get(2)).isInstanceOf(Outcome.Accepted.class);
      assertThat(refusal(outcomes.get(3))).isEqualTo(new Refusal.StaleAuthorization());
      assertThat(outcomes.get(4))
          .as("encrypted on a node where the creation had a lower sequence, so its authorization is stale")
          .isInstanceOfSatisfying(Outcome.Refused.class,
              refused -> assertThat(refused.refusal()).isEqualTo(new Refusal.StaleAuthorization()));
      assertThat(sealed.state().sequence()).isEqualTo(before.sequence() + 2);
    }
  }

  /** A retry writes nothing, so it gets its outcome even if the caller's permissions have changed. */
  @Test
  void retryReturnsOriginalOutcomeDespiteStaleAuthorization() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      LogState before = f.store.state();
      int pepsi = f.createTenant("pepsi");
      Outcome.Accepted first = f.accept(encrypt(f, pepsi, "r", f.store.state(), write("a", "{}")));
      Outcome.Accepted again = f.accept(encrypt(f, pepsi, "r", before, write("a", "{}")));
      assertThat(again.duplicate()).isTrue();
      assertThat(again.sequence()).isEqualTo(first.sequence());
    }
  }

  @Test
  void writesAreRejectedUntilRootKeyShardsAreDistributed() {
    try (StoreFixture f = StoreFixture.uninitialized(directory.resolve("a"))) {
      f.accept(f.initializeProposal());
      f.unseal(f.store);
      byte[] write = f.encrypt(0, "r", write("a", "{}"));
      assertThat(refusal(f.apply(write).getFirst())).isEqualTo(new Refusal.NotReady());
      f.accept(f.store.controlProposals().recordShardsDistributed(ALICE, 1));
      f.accept(write);
    }
  }

  /** Otherwise a busy tenant would force writes to retry. */
  @Test
  void onlyPermissionChangesAdvancePermissionsVersion() {
    Random random = new Random(10);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      Map<Integer, Long> expected = new HashMap<>(Map.of(0, 1L));
      for (int i = 0; i < 120; i++) {
        int tenant = random.nextInt(expected.size());
        switch (random.nextInt(10)) {
          case 0 -> {
            int number = f.createTenant("tenant-" + i);
            expected.put(number, f.store.state().sequence());
          }
          case 1 ->
            f.accept(
                f.encrypt(tenant,
                    new DenialMutation("p", "read", new AuditEvent.AccessDenied("", 1, f.clock, f.clock))));
          case 2 -> f.apply(f.store.controlProposals().checkpoint(ALICE));
          case 3 -> f.apply(f.store.controlProposals().recordNodeErasure("node", f.store.state().sequence()));
          case 4 -> f.apply(f.encrypt(tenant, Mutation.of("p", new SecretCommand.DestroyVersions(List.of()))));
          case 5 -> f.apply(f.encrypt(tenant, Mutation.of("p", new SecretCommand.DeleteVersions(List.of()))));
          case 6 -> f.apply(f.encrypt(tenant, Mutation.of("p", new SecretCommand.UndeleteVersions(List.of(1L)))));
          case 7 -> {
            f.accept(f.encrypt(tenant,
                Mutation.of("policy", new PolicyCommand.WritePolicy(OptionalLong.empty()), text("alice", "p"))));
            expected.put(tenant, f.store.state().sequence());
          }
          case 8 -> {
            if (f.apply(f.encrypt(tenant, Mutation.of("policy", new PolicyCommand.DeletePolicy(OptionalLong.empty()))))
                .getFirst() instanceof Outcome.Accepted accepted) {
              expected.put(tenant, accepted.sequence());
            }
          }
          default -> f.put(tenant, "p", "{}");
        }
        expected.forEach(
            (number, sequence) -> assertThat(f.store.state().authorizationSequence(number)).isEqualTo(sequence));
      }
      assertEntriesRecordCurrentAuthorization(f);
    }
  }

  private static void assertEntriesRecordCurrentAuthorization(StoreFixture f) {
    Map<Integer, Long> current = new HashMap<>();
    for (long sequence = 1; sequence <= f.store.state().sequence(); sequence++) {
      Header header = f.store.log().entry(sequence).orElseThrow().header();
      if (!header.kind().isControl()) {
        assertThat(header.tenantAuthorization()).isEqualTo(current.getOrDefault(header.tenant(), 0L));
        assertThat(header.systemAuthorization()).isEqualTo(current.getOrDefault(0, 0L));
      } else {
        assertThat(header.tenantAuthorization()).isZero();
      }
      if (header.kind() == EntryKind.INITIALIZED) {
        current.put(0, sequence);
      } else if (header.kind() == EntryKind.TENANT_CREATED) {
        current.put(current.size(), sequence);
      } else if (header.kind().subject() == Subject.POLICY) {
        current.put(header.tenant(), sequence);
      }
    }
  }

  /** Rows become readable before the view that contains them is published. */
  @Test
  void readerDetectsPermissionChangeWrittenButNotYetPublished() {
    AtomicReference<DiskFaultHook> watch = new AtomicReference<>(DiskFaultHook.NONE);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"), step -> watch.get().onStep(step))) {
      List<String> seen = new ArrayList<>();
      LogState before = f.store.state();
      assertThat(f.store.policies().isUnchangedSince(before)).isTrue();
      watch.set(step -> {
        if (step == DiskStep.AFTER_BATCH) {
          LogState view = f.store.state();
          seen.add("row " + f.store.log().entry(before.sequence() + 1).isPresent() + ", view "
              + (view.sequence() > before.sequence()) + ", permissions " + f.store.policies().isUnchangedSince(view));
        }
      });
      f.createTenant("pepsi");
      watch.set(DiskFaultHook.NONE);
      assertThat(seen).containsExactly("row true, view false, permissions false");
      assertThat(f.store.policies().isUnchangedSince(before)).isFalse();
      assertThat(f.store.policies().isUnchangedSince(f.store.state())).isTrue();

      LogState created = f.store.state();
      f.put(0, "a", "{}");
      assertThat(f.store.policies().isUnchangedSince(created)).as("a write changes no permissions").isTrue();
    }
  }

  private static byte[] text(String caller, String path) {
    return new PolicyText("^spiffe://spike\\.ist/" + caller + "$", "^" + path + "$", List.of(Permission.WRITE),
        PatternForm.FULL).encode();
  }

  @Test
  void revocationRejectsLaterWriteInSameBatch() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      String alice = "spiffe://spike.ist/alice";
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text("alice", "a"))));
      assertThat(f.store.policies().findAllowingPolicy(alice, "a", Permission.WRITE)).isPresent();
      byte[] write = encrypt(f, 0, "r", f.store.state(), write("a", "{}"));
      byte[] revocation = f.encrypt(0, Mutation.of("p", new PolicyCommand.DeletePolicy(OptionalLong.empty())));
      List<Outcome> outcomes = f.apply(revocation, write);
      assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Accepted.class);
      assertThat(refusal(outcomes.getLast())).isEqualTo(new Refusal.StaleAuthorization());
      assertThat(f.store.policies().findAllowingPolicy(alice, "a", Permission.WRITE)).isEmpty();
    }
  }

  /** A reader must be able to detect old permissions on the new view, and new permissions on the old view. */
  @Test
  void oldPermissionsAreMarkedStaleBeforeNewPolicyBecomesVisible() {
    AtomicReference<DiskFaultHook> watch = new AtomicReference<>(DiskFaultHook.NONE);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"), step -> watch.get().onStep(step))) {
      List<String> seen = new ArrayList<>();
      LogState before = f.store.state();
      watch.set(step -> seen.add(
          f.store.policies().activePolicies(0).size() + " policies, permissions "
              + f.store.policies().isUnchangedSince(before)));
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text("alice", "a"))));
      watch.set(DiskFaultHook.NONE);
      assertThat(seen).isNotEmpty().allMatch("0 policies, permissions false"::equals);
      assertThat(f.store.policies().activePolicies(0).size()).isEqualTo(1);
      assertThat(f.store.policies().isUnchangedSince(f.store.state())).isTrue();
    }
  }

  /** A path is governed by the policies of the system tenant and of its own tenant. */
  @Test
  void permissionChangeDoesNotAffectOtherTenants() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      f.createTenant("coke");
      LogState before = f.store.state();
      f.accept(
          f.encrypt(pepsi, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text("alice", "a"))));
      assertThat(f.store.policies().isUnchangedSince(before, "tenants/coke/a")).isTrue();
      assertThat(f.store.policies().isUnchangedSince(before, "a")).isTrue();
      assertThat(f.store.policies().isUnchangedSince(before, "tenants/pepsi/a")).isFalse();

      f.createTenant("new");
      assertThat(f.store.policies().isUnchangedSince(before, "tenants/new/a"))
          .as("authorized before the tenant existed")
          .isFalse();
      LogState then = f.store.state();
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()), text("alice", "a"))));
      assertThat(f.store.policies().isUnchangedSince(then, "tenants/coke/a"))
          .as("system policies apply to every tenant").isFalse();
      f.store.sealManager().seal();
      assertThat(f.store.policies().isUnchangedSince(before, "tenants/coke/a")).isFalse();
    }
  }

  private static Refusal refusal(Outcome outcome) {
    return ((Outcome.Refused) outcome).refusal();
  }
}
