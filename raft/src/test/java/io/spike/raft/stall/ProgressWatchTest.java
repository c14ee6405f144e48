package io.spike.raft.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProgressWatchTest {

  private long operation = 1;
  private long now;
  private final ProgressWatch watch = new ProgressWatch("the disk", Duration.ofSeconds(2), () -> operation);

  @Test
  void stallStartsAtLimitAndIsBrieflyRemembered() {
    tick(20);
    assertThat(watch.recentStall()).isEmpty();
    tick(1);
    assertThat(watch.isStalled()).isTrue();

    operation = ProgressWatch.IDLE;
    tick(1);
    assertThat(watch.isStalled()).isFalse();
    assertThat(watch.recentStall()).contains(Duration.ofSeconds(2));
    tick(ProgressWatch.MEMORY_TICKS);
    assertThat(watch.recentStall()).isEmpty();
    assertThat(watch.maxRecentWait()).isZero();
  }

  @Test
  void slowProgressIsNoStall() {
    for (; operation < 10; operation++) {
      tick(15);
      assertThat(watch.recentStall()).isEmpty();
    }
    assertThat(watch.maxRecentWait()).isEqualTo(Duration.ofMillis(1500));
  }

  @Test
  void processPauseIsNoStallButIsReportedToPeers() {
    tick(1);
    now += Duration.ofMinutes(1).toNanos();
    tick(1);
    assertThat(watch.recentStall()).isEmpty();
    assertThat(watch.maxRecentWait()).isGreaterThan(Duration.ofMinutes(1));
  }

  private void tick(int count) {
    for (int i = 0; i < count; i++) {
      now += ProgressWatch.TICK.toNanos();
      watch.sample(now);
    }
  }
}
