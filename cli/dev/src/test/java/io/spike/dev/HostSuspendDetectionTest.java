package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class HostSuspendDetectionTest {

  private final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
  private final AtomicLong nanos = new AtomicLong(-7);
  private final SuspendDetector watch = new SuspendDetector(() -> Instant.ofEpochMilli(clock.get()), nanos::get);

  private void advance(Duration wallClock, Duration monotonic) {
    clock.addAndGet(wallClock.toMillis());
    nanos.addAndGet(monotonic.toNanos());
  }

  @Test
  void wallClockJumpCountsAsSleep() {
    advance(Duration.ofSeconds(5), Duration.ofSeconds(5));
    assertThat(watch.hasSlept()).isFalse();
    advance(Duration.ofHours(8), Duration.ofSeconds(3));
    assertThat(watch.hasSlept()).isTrue();
    advance(Duration.ofSeconds(5), Duration.ofSeconds(5));
    assertThat(watch.hasSlept()).as("reported only once").isFalse();
  }

  @Test
  void pausedProcessDoesNotCountAsSleep() {
    advance(Duration.ofMinutes(3), Duration.ofMinutes(3));
    assertThat(watch.hasSlept()).isFalse();
  }
}
