package io.spike.nexus.token;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.call.Failure;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PilotRevocationLimiterTest {

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void limitAppliesPerTenantAndDay() throws Failure {
    PilotRevocationLimiter limiter = new PilotRevocationLimiter(() -> now);
    for (int i = 0; i < PilotRevocationLimiter.MAX_PER_DAY; i++) {
      limiter.acquire(1);
    }
    now = now.plus(Duration.ofHours(23));
    assertThatThrownBy(() -> limiter.acquire(1)).hasMessageContaining("superuser");
    limiter.acquire(2);

    now = now.plus(Duration.ofHours(1));
    limiter.acquire(1);
  }
}
