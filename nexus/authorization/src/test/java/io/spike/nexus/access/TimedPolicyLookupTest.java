package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.policy.PolicyText;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimedPolicyLookupTest {

  private static Optional<ActivePolicy> find(PolicyPeriod period, boolean knowsTime) {
    ActivePolicy policy = new ActivePolicy("p", 1, 1, 0, 0,
        new PolicyText("^spiffe://a/b$", "^db$", List.of(Permission.READ), PatternForm.FULL, List.of(), period));
    return new TimedPolicyLookup((_, _, _) -> Optional.of(policy), () -> knowsTime).findAllowingPolicy("spiffe://a/b",
        "db", Permission.READ);
  }

  @Test
  void onlyTemporaryPolicyNeedsClusterTime() {
    PolicyPeriod temporary = new PolicyPeriod(1_800_000_000, 0, "", null);
    assertThat(find(PolicyPeriod.ALWAYS, false)).isPresent();
    assertThat(find(temporary, true)).isPresent();
    assertThatThrownBy(() -> find(temporary, false)).isInstanceOf(TimedPolicyLookup.UnknownTimeException.class);
  }
}
