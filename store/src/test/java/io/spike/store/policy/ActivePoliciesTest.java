package io.spike.store.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ActivePoliciesTest {

  private final ActivePolicies policies = new ActivePolicies();

  /** "Aa" and "BB" have the same hash code, and so share a slot of the cache. */
  @Test
  void cachedDecisionIsNotUsedForCollidingRequest() {
    grantRead("^Aa$", "^Aa$");
    assertThat(canRead("Aa", "Aa")).isTrue();
    assertThat(canRead("BB", "Aa")).isFalse();
    assertThat(canRead("Aa", "Aa")).isTrue();
    assertThat(canRead("Aa", "BB")).isFalse();
  }

  @Test
  void overlongPathIsDenied() {
    grantRead(".*", ".*");
    assertThat(canRead("web", "a".repeat(500))).isTrue();
    assertThat(canRead("web", "a".repeat(501))).isFalse();
  }

  @Test
  void tenantWithoutPoliciesAllowsNothing() {
    grantRead(".*", ".*");
    assertThat(policies.of(0, "").size()).isOne();
    assertThat(policies.of(0, "").policy("readers")).isPresent();
    assertThat(policies.of(1, "acme").tenant()).isEqualTo("acme");
    assertThat(policies.of(1, "acme").allowsAnyPathUnder("web", "", Permission.READ)).isFalse();
  }

  private void grantRead(String callerPattern, String pathPattern) {
    policies.set(0, PolicySet.of("", List.of(new ActivePolicy("readers", 1, 1, 1, 1,
        new PolicyText(callerPattern, pathPattern, List.of(Permission.READ), PatternForm.FULL)))));
  }

  private boolean canRead(String caller, String path) {
    return policies.findAllowingPolicy(caller, path, 0, Permission.READ, () -> 0).isPresent();
  }
}
