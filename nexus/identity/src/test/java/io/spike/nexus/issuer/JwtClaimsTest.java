package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JwtClaimsTest {

  private static final Instant NOW = Instant.ofEpochSecond(1000);

  @ParameterizedTest
  @CsvSource({"900, 900", "1060, 1060", "1061, 1000"})
  void timeOfIssueBeyondClockSkewCountsAsNow(long claimed, long expected) {
    JwtClaims claims = new JwtClaims(Map.of("iat", Date.from(Instant.ofEpochSecond(claimed))));
    assertThat(claims.issuedAt(NOW)).contains(Instant.ofEpochSecond(expected));
  }

  @Test
  void verifiedEmailIsAccepted() throws Exception {
    assertThat(new JwtClaims(Map.of("email", "a@example.org", "email_verified", true)).text("/email"))
        .contains("a@example.org");
  }

  @Test
  void omittedGroupsDifferFromNoGroups() throws Exception {
    assertThat(new JwtClaims(Map.of("_claim_names", Map.of("groups", "src1"))).isOmittedForLength("groups")).isTrue();
    assertThat(new JwtClaims(Map.of("hasgroups", true)).isOmittedForLength("groups")).isTrue();
    assertThat(new JwtClaims(Map.of()).isOmittedForLength("groups")).isFalse();
  }

  @Test
  void hasAnyNeedsOnePresentClaim() {
    JwtClaims claims = new JwtClaims(Map.of("groups", List.of()));
    assertThat(claims.hasAny(Set.of("roles", "groups"))).isTrue();
    assertThat(claims.hasAny(Set.of("roles"))).isFalse();
  }

  @Test
  void unverifiedEmailDoesNotAffectOtherClaims() throws Exception {
    assertThat(new JwtClaims(Map.of("sub", "alice", "email_verified", false)).text("sub")).contains("alice");
  }
}
