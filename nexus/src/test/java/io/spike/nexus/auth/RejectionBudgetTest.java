package io.spike.nexus.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejectionBudgetTest {

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final RejectionBudget budget = new RejectionBudget(() -> now);

  private long recorded(String issuer, boolean signed, int attempts) {
    return IntStream.range(0, attempts).filter(_ -> budget.take(issuer, signed).isPresent()).count();
  }

  @Test
  void failedLoginsBeyondBurstAreOnlyCountedInNextAuditRecord() {
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectionBudget.BURST);

    now = now.plus(RejectionBudget.REFILL);
    assertThat(budget.take("ci", false)).hasValue(1000 - RejectionBudget.BURST);
    assertThat(budget.take("ci", false)).isEmpty();
  }

  @Test
  void settingClockBackDoesNotChangeRemainingRateLimit() {
    assertThat(recorded("ci", false, 10)).isEqualTo(10);

    now = now.minusSeconds(7200);
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectionBudget.BURST - 10);
  }

  @Test
  void forgedJwtsDoNotSuppressAuditOfSignedJwtsOrOtherIssuers() {
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectionBudget.BURST);

    assertThat(recorded("ci", true, 1)).isOne();
    assertThat(recorded("sso", false, 1)).isOne();
  }
}
