package io.spike.nexus.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cap on the number of scopes with limits. */
class FolderQuotaCountTest {

  private static Set<String> limited(String in, int count) {
    return IntStream.range(0, count).mapToObj(i -> in + i).collect(Collectors.toSet());
  }

  @Test
  void folderAdminCannotUseUpTenantsMaxNumberOfQuotas() {
    Set<String> full = limited("team-a/", ScopeLimits.MAX_SCOPES_PER_PILOT);
    assertThat(ScopeLimits.capacityError(limited("team-a/", ScopeLimits.MAX_SCOPES_PER_PILOT - 1), "team-a/")).isNull();
    assertThat(ScopeLimits.capacityError(full, "team-a/"))
        .isEqualTo("a scope's pilot can set limits on at most 1000 nested scopes");
    assertThat(ScopeLimits.capacityError(full, "team-ab/")).isNull();
    assertThat(ScopeLimits.capacityError(full, "")).isNull();
    assertThat(ScopeLimits.capacityError(limited("", ScopeLimits.MAX_SCOPES), ""))
        .isEqualTo("a tenant can have at most 10000 scopes with limits");
  }
}
