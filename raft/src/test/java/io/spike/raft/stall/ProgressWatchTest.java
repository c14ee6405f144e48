package io.spike.raft.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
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
  void progressWithinHalfTheLimitIsNoStall() {
    for (; operation < 10; operation++) {
      tick(9);
      assertThat(watch.recentStall()).isEmpty();
    }
    assertThat(watch.maxRecentWait()).isEqualTo(Duration.ofMillis(900));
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

  @Test
  void seriesOfOperationsJustBelowTheLimitIsAStall() {
    assertThat(stallAfterSlowOperations(3, 5)).contains(Duration.ofMillis(1500));
    assertThat(stallAfterSlowOperations(2, 5)).as("a short series").isEmpty();
    assertThat(stallAfterSlowOperations(10, 30)).as("occasional slow operations").isEmpty();
  }

  private Optional<Duration> stallAfterSlowOperations(int operations, int idleTicks) {
    ProgressWatch disk = new ProgressWatch("the disk", Duration.ofSeconds(2), () -> operation);
    int cycle = idleTicks + 16;
    for (int tick = 0; tick < operations * cycle; tick++) {
      operation = tick % cycle < idleTicks ? ProgressWatch.IDLE : tick / cycle;
      disk.sample(ProgressWatch.TICK.toNanos() * tick);
    }
    return disk.recentStall();
  }
}
