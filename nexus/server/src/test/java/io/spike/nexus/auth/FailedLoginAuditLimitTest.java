package io.spike.nexus.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailedLoginAuditLimitTest {

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final RejectedLoginAuditLimiter budget = new RejectedLoginAuditLimiter(() -> now);

  private long recorded(String issuer, boolean signed, int attempts) {
    return IntStream.range(0, attempts).filter(_ -> budget.tryAcquire(issuer, signed).isPresent()).count();
  }

  @Test
  void failedLoginsBeyondBurstAreOnlyCountedInNextAuditRecord() {
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectedLoginAuditLimiter.BURST);

    now = now.plus(RejectedLoginAuditLimiter.REFILL_INTERVAL);
    assertThat(budget.tryAcquire("ci", false)).hasValue(1000 - RejectedLoginAuditLimiter.BURST);
    assertThat(budget.tryAcquire("ci", false)).isEmpty();
  }

  @Test
  void settingClockBackDoesNotChangeRemainingRateLimit() {
    assertThat(recorded("ci", false, 10)).isEqualTo(10);

    now = now.minusSeconds(7200);
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectedLoginAuditLimiter.BURST - 10);
  }

  @Test
  void forgedJwtsDoNotSuppressAuditOfSignedJwtsOrOtherIssuers() {
    assertThat(recorded("ci", false, 1000)).isEqualTo(RejectedLoginAuditLimiter.BURST);

    assertThat(recorded("ci", true, 1)).isOne();
    assertThat(recorded("sso", false, 1)).isOne();
  }
}
