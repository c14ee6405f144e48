package io.spike.nexus.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cap on the number of scopes with limits. */
class PartLimitsTest {

  private static Set<String> limited(String in, int count) {
    return IntStream.range(0, count).mapToObj(i -> in + i).collect(Collectors.toSet());
  }

  @Test
  void scopePilotCannotExhaustTenantsScopes() {
    Set<String> full = limited("team-a/", PartLimits.MAX_IN_PART);
    assertThat(PartLimits.full(limited("team-a/", PartLimits.MAX_IN_PART - 1), "team-a/")).isNull();
    assertThat(PartLimits.full(full, "team-a/"))
        .isEqualTo("a scope's pilot can set limits on at most 1000 nested scopes");
    assertThat(PartLimits.full(full, "team-ab/")).isNull();
    assertThat(PartLimits.full(full, "")).isNull();
    assertThat(PartLimits.full(limited("", PartLimits.MAX), ""))
        .isEqualTo("a tenant can have at most 10000 scopes with limits");
  }
}
