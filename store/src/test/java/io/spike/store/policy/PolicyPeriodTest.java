package io.spike.store.policy;

import static io.spike.store.policy.Permission.READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyPeriodTest {

  private static final String ANN = "spiffe://spike.ist/ann";
  private static final String ONCALL = "group:sso:oncall";
  private static final long END_SECONDS = 1_800_000_000;
  private static final long END = END_SECONDS * 1_000_000_000;
  private static final PolicyPeriod TEMPORARY = new PolicyPeriod(END_SECONDS, 0, "audit", null);
  private static final PolicyPeriod ON_DEMAND = new PolicyPeriod(0, 3600, "", null);
  private static final PolicyPeriod STARTED = new PolicyPeriod(END_SECONDS, 0, "incident",
      new PolicyPeriod.Source("offer", 2, ONCALL));

  private static ActivePolicy policy(String name, long version, String grantee, PolicyPeriod period) {
    return new ActivePolicy(name, version, version, 0, 0,
        new PolicyText(grantee, "^prod/.*$", List.of(READ), PatternForm.FULL, List.of(), period));
  }

  /** Every way to ask must agree. */
  private static boolean allows(PolicySet set, String caller, long time) {
    ActivePolicies policies = new ActivePolicies();
    policies.set(0, set);
    policies.findAllowingPolicy(caller, "prod/db", 0, READ, () -> 0);
    boolean allows = policies.findAllowingPolicy(caller, "prod/db", 0, READ, () -> time).isPresent();
    PolicySet timed = set.at(() -> time);
    assertThat(List.of(timed.allowsAnyPathUnder(caller, "prod", READ),
        FolderCoverage.findPolicy(List.of(timed), caller, new TenantPath("", "prod/"), READ).isPresent(),
        Explanation.of(List.of(timed), caller, "prod/db", READ).allowing().isPresent())).containsOnly(allows);
    return allows;
  }

  @Test
  void policyEndsExactlyAtItsTime() {
    PolicySet set = PolicySet.of("", List.of(policy("p", 1, Literals.exactly(ANN), TEMPORARY)));
    assertThat(allows(set, ANN, END - 1)).isTrue();
    assertThat(allows(set, ANN, END)).isFalse();
    assertThat(Explanation.of(List.of(set.at(() -> END)), ANN, "prod/db", READ).nearMisses())
        .map(Explanation.NearMiss::description).containsExactly("expired at 2027-01-15T08:00:00Z");
    assertThat(set.nextEndAfter(END - 1)).isEqualTo(END);
    assertThat(set.nextEndAfter(END)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void onDemandPolicyAllowsNothing() {
    PolicySet set = PolicySet.of("", List.of(policy("offer", 2, ONCALL, ON_DEMAND)));
    assertThat(allows(set, ONCALL, 0)).isFalse();
    assertThat(set.findOnDemandPolicy(ONCALL, "prod/db", READ)).isPresent();
  }

  @Test
  void startedAccessNeedsItsSourceAndMembership() {
    PolicySet set = PolicySet.of("",
        List.of(policy("offer", 2, ONCALL, ON_DEMAND), policy("start", 1, Literals.exactly(ANN), STARTED)));
    String member = GroupMember.of(ANN, List.of("group:sso:devs", ONCALL));
    assertThat(allows(set, member, END - 1)).isTrue();

    assertThat(allows(set, member, END)).isFalse();
    assertThat(allows(set.without("offer"), member, 0)).isFalse();
    assertThat(allows(set.with(policy("offer", 3, ONCALL, ON_DEMAND)), member, 0)).isFalse();
    for (String other : List.of(ANN, ONCALL, GroupMember.of(ANN, List.of(ONCALL + "2", "x" + ONCALL)),
        GroupMember.of(ANN + "a", List.of(ONCALL)))) {
      assertThat(allows(set, other, 0)).as(other).isFalse();
    }
  }

  @Test
  void idPatternNeverMatchesGroupNames() {
    PolicySet set = PolicySet.of("", List.of(policy("p", 1, "spiffe://spike.ist/admin", PolicyPeriod.ALWAYS)));
    assertThat(allows(set, GroupMember.of(ANN, List.of("group:sso:spiffe://spike.ist/admin")), 0)).isFalse();
  }

  @Test
  void longerPeriodIsNoRestriction() {
    List<PolicyPeriod> narrowestFirst = List.of(new PolicyPeriod(END_SECONDS, 60, "", null),
        new PolicyPeriod(END_SECONDS, 3600, "", null), TEMPORARY, new PolicyPeriod(END_SECONDS + 1, 0, "", null),
        PolicyPeriod.ALWAYS);
    for (int i = 0; i < narrowestFirst.size(); i++) {
      for (int j = 0; j < narrowestFirst.size(); j++) {
        ActivePolicy before = policy("p", 1, ONCALL, narrowestFirst.get(i));
        PolicyText after = policy("p", 2, ONCALL, narrowestFirst.get(j)).text();
        assertThat(List.of(before.covers(after), before.isNarrowedBy(after), after.isRestrictionOf(before.text())))
            .as("%d to %d", i, j).containsOnly(j <= i);
      }
    }
  }

  @Test
  void readerThatDropsPeriodRejectsPolicy() throws Exception {
    PolicyText text = policy("start", 1, Literals.exactly(ANN), STARTED).text();
    assertThat(PolicyText.decode(text.encode())).isEqualTo(text);
    byte[] dropped = io.spike.store.proto.PolicyText.parseFrom(text.encode()).toBuilder().clearPeriod().build()
        .toByteArray();
    assertThatThrownBy(() -> PolicyText.decode(dropped)).isInstanceOf(DecryptionException.class);
  }
}
