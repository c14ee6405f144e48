package io.spike.store;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyHistory;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.testing.StoreFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Policy decisions from the log: current, after an unseal, and as of earlier positions. */
class PolicyStoreTest {

  private static final List<String> NAMES = List.of("p0", "p1", "p2", "p3", "p4");
  private static final String ALICE = "spiffe://spike.ist/alice";

  @TempDir
  Path directory;

  private static Mutation write(String name, String path) {
    return Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()),
        new PolicyText("^spiffe://spike\\.ist/alice$", path, List.of(Permission.READ),
            PatternForm.FULL).encode());
  }

  private static List<String> describe(List<ActivePolicy> policies) {
    return policies.stream().map(p -> p + " " + p.sequence() + " " + p.created() + " " + p.updated() + " "
        + p.text().pathPattern() + " " + p.text().permissions()).toList();
  }

  @Test
  void policyAppliesUntilReplacedOrDeleted() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "db", Permission.READ)).isEmpty();
      f.accept(f.encrypt(0, write("p", "^db$")));
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "db", Permission.READ)).hasValueSatisfying(
          policy -> assertThat(policy.toString()).isEqualTo("policy p version 1"));
      f.accept(f.encrypt(0, write("p", "^api$")));
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "db", Permission.READ)).isEmpty();
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "api", Permission.READ)).isPresent();
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.DeletePolicy(OptionalLong.of(2)))));
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "api", Permission.READ)).isEmpty();
      assertThat(f.store.policies().activePolicies(0).all()).isEmpty();
    }
  }

  @Test
  void timestampsResetWhenPolicyIsRecreated() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      long first = f.accept(f.encrypt(0, write("p", "^a$"))).logTime();
      long second = f.accept(f.encrypt(0, write("p", "^b$"))).logTime();
      ActivePolicy policy = f.store.policies().activePolicies(0).policy("p").orElseThrow();
      assertThat(policy.created()).isEqualTo(first);
      assertThat(policy.updated()).isEqualTo(second);
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.DeletePolicy(OptionalLong.empty()))));
      long recreated = f.accept(f.encrypt(0, write("p", "^c$"))).logTime();
      assertThat(f.store.policies().activePolicies(0).policy("p").orElseThrow().created()).isEqualTo(recreated);
      assertThat(f.store.policies().activePolicies(0).policy("p").orElseThrow().version()).isEqualTo(3);
    }
  }

  /** Covers several tenants, with seals in between. */
  @Test
  @Tag("slow")
  void pointInTimePoliciesMatchWhatWasLiveDespiteSealing() {
    Random random = new Random(21);
    record Snapshot(long sequence, List<List<String>> policies) {}
    List<Snapshot> history = new ArrayList<>();
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Integer> tenants = List.of(0, f.createTenant("pepsi"), f.createTenant("coke"));
      for (int i = 0; i < 150; i++) {
        int tenant = tenants.get(random.nextInt(3));
        String name = NAMES.get(random.nextInt(NAMES.size()));
        f.clock += random.nextInt(1000);
        f.apply(f.encrypt(tenant, random.nextInt(3) == 0
            ? Mutation.of(name, new PolicyCommand.DeletePolicy(OptionalLong.empty()))
            : write(name, "^x" + i + "$")));
        if (random.nextInt(20) == 0) {
          f.put(tenant, "secret", "{}");
          f.store.sealManager().seal();
          f.unseal(f.store);
        }
        history.add(new Snapshot(f.store.state().sequence(),
            tenants.stream().map(t -> describe(f.store.policies().activePolicies(t).all())).toList()));
      }
      for (Snapshot seen : history) {
        PointInTimeView past = f.store.history().asOf(seen.sequence);
        assertThat(tenants.stream().map(t -> describe(past.policies(t))).toList()).isEqualTo(seen.policies);
        assertThat(
            tenants.stream().map(t -> describe(NAMES.stream().flatMap(name -> past.policy(t, name).stream()).toList()))
                .toList())
            .isEqualTo(seen.policies);
      }
    }
  }

  @Test
  void pagedHistoryAgreesWithPointInTimeReads() {
    Random random = new Random(5);
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      List<Integer> tenants = List.of(0, f.createTenant("pepsi"));
      for (int i = 0; i < 100; i++) {
        f.clock += random.nextInt(1000);
        f.apply(f.encrypt(tenants.get(random.nextInt(2)), random.nextInt(3) == 0
            ? Mutation.of("p" + random.nextInt(2), new PolicyCommand.DeletePolicy(OptionalLong.empty()))
            : write("p" + random.nextInt(2), "^x" + i + "$")));
      }
      long newest = f.store.state().sequence();
      for (int tenant : tenants) {
        for (String name : List.of("p0", "p1")) {
          List<PolicyHistory.Change> changes = history(f.store, tenant, name);
          assertThat(changes).hasSizeGreaterThan(7).isSortedAccordingTo(comparingLong(change -> -change.sequence()));
          long until = newest;
          for (PolicyHistory.Change change : changes) {
            ActivePolicy version = f.store.policies().version(tenant, name, change.version(), newest).orElseThrow();
            for (long at = change.sequence(); at <= until; at++) {
              List<ActivePolicy> then = f.store.history().asOf(at).policy(tenant, name).stream().toList();
              assertThat(describe(then)).isEqualTo(change.deleted() ? List.of() : describe(List.of(version)));
            }
            assertThat(change.time()).isEqualTo(f.store.log().requireEntry(change.sequence()).header().logTime());
            until = change.sequence() - 1;
          }
          assertThat(f.store.history().asOf(until).policy(tenant, name)).isEmpty();
        }
      }
    }
  }

  private static List<PolicyHistory.Change> history(EventStore store, int tenant, String name) {
    List<PolicyHistory.Change> changes = new ArrayList<>();
    long next = 0;
    do {
      PolicyHistory page = store.policies().history(tenant, name, next, 3).orElseThrow();
      assertThat(page.changes()).hasSizeBetween(1, 3);
      changes.addAll(page.changes());
      next = page.next();
    } while (next != 0);
    return changes;
  }

  @Test
  void historyRejectsCursorOfAnotherPolicyOrSecret() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      long first = f.accept(f.encrypt(0, write("p", "^a$"))).sequence();
      long other = f.accept(f.encrypt(0, write("q", "^a$"))).sequence();
      long tenants = f.accept(f.encrypt(pepsi, write("p", "^a$"))).sequence();
      f.put(0, "p", "{}");
      long secret = f.store.state().sequence();
      long last = f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.DeletePolicy(OptionalLong.empty()))))
          .sequence();
      for (long from : new long[]{-1, 1, other, tenants, secret, last + 1, Long.MAX_VALUE}) {
        assertThat(f.store.policies().history(0, "p", from, 9)).as("from %d", from).isEmpty();
      }
      assertThat(f.store.policies().history(0, "p", first, 9).orElseThrow().changes()).hasSize(1);
      assertThat(f.store.policies().history(0, "p", last, 9)).isEqualTo(f.store.policies().history(0, "p", 0, 9));
      assertThat(f.store.policies().history(0, "none", 0, 9)).isEmpty();
    }
  }

  @Test
  void oldVersionsStayReadableAfterDelete() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.accept(f.encrypt(0, write("p", "^a$")));
      f.accept(f.encrypt(0, Mutation.of("p", new PolicyCommand.DeletePolicy(OptionalLong.empty()))));
      long second = f.accept(f.encrypt(0, write("p", "^b$"))).sequence();
      assertThat(f.store.policies().version(0, "p", 1, second).orElseThrow().text().pathPattern()).isEqualTo("^a$");
      assertThat(f.store.policies().version(0, "p", 2, second).orElseThrow().text().pathPattern()).isEqualTo("^b$");
      assertThat(f.store.policies().version(0, "p", 2, second - 1)).isEmpty();
      for (long none : new long[]{-1, 0, 3}) {
        assertThat(f.store.policies().version(0, "p", none, second)).isEmpty();
      }
      assertThat(f.store.policies().version(0, "q", 1, second)).isEmpty();
    }
  }

  @Test
  void tenantPolicyAppliesOnlyToItsTenant() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      int pepsi = f.createTenant("pepsi");
      f.createTenant("coke");
      f.accept(f.encrypt(pepsi, Mutation.of("p", new PolicyCommand.WritePolicy(OptionalLong.empty()),
          new PolicyText("alice", "^db$", List.of(Permission.SUPER), PatternForm.INNER).encode())));
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "tenants/pepsi/db", Permission.WRITE)).isPresent();
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "tenants/coke/db", Permission.WRITE)).isEmpty();
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "tenants/unknown/db", Permission.WRITE)).isEmpty();
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "db", Permission.WRITE)).isEmpty();
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "Tenants/pepsi/db", Permission.WRITE)).isEmpty();
      assertThat(f.store.state().authorizationSequence(pepsi)).isEqualTo(f.store.state().sequence());
      assertThat(f.store.state().authorizationSequence(0)).isEqualTo(1);
    }
  }

  @Test
  void policyWithInvalidRegexGrantsNothing() {
    try (StoreFixture f = StoreFixture.initialized(directory.resolve("a"))) {
      f.accept(f.encrypt(0, write("p", "^db$")));
      f.accept(f.encrypt(0, write("p", "^db(")));
      assertThat(f.store.policies().findAllowingPolicy(ALICE, "db", Permission.READ))
          .as("the previous permissions are not kept")
          .isEmpty();
      f.store.sealManager().seal();
      f.unseal(f.store);
      assertThat(f.store.policies().activePolicies(0).all()).isEmpty();
    }
  }
}
