package io.spike.nexus.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PruningDelayTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();

  @Test
  void pruningPausesAfterStartupAndAfterClockJump() {
    PruningDelay quiet = new PruningDelay(Duration.ofHours(1), 0);
    assertThat(quiet.isActive(100 * HOUR, HOUR - 1)).as("just started").isTrue();
    assertThat(quiet.isActive(101 * HOUR, HOUR)).isFalse();
    assertThat(quiet.isActive(821 * HOUR, HOUR + 1)).as("log time jumped by thirty days").isTrue();
    assertThat(quiet.isActive(821 * HOUR, 2 * HOUR)).isTrue();
    assertThat(quiet.isActive(822 * HOUR, 2 * HOUR + 1)).isFalse();
  }
}
