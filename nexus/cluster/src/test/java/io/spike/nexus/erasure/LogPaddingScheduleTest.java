package io.spike.nexus.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The leader pads the log as soon as that lets a node erase, and repeats with backoff. */
class LogPaddingScheduleTest {

  private static final Set<String> NOBODY = Set.of();
  private static final Set<String> SELF = Set.of("nexus-1");
  private static final Set<String> OTHER = Set.of("nexus-2");

  private final LogPaddingSchedule padding = new LogPaddingSchedule("nexus-1");
  /** {@link System#nanoTime} may overflow. */
  private long now = Long.MAX_VALUE;

  /** Polls every second for {@code span}, pads when it is due, and returns how often it padded. */
  private long countPaddings(long target, Set<String> late, Duration span) {
    long count = 0;
    for (long end = now + span.toNanos(); now - end < 0; now += TimeUnit.SECONDS.toNanos(1)) {
      if (padding.isDue(target, late, now)) {
        padding.markPadded(late, now);
        count++;
      }
    }
    return count;
  }

  @Test
  void leaderPadsRaftLogImmediatelyForItsOwnPendingErasure() {
    assertThat(padding.isDue(7, SELF, now)).isTrue();
  }

  @Test
  void leaderPadsRaftLogShortlyAfterNodeWithPendingErasureReturns() {
    assertThat(countPaddings(7, SELF, Duration.ofSeconds(1))).isEqualTo(1);
    assertThat(countPaddings(7, NOBODY, Duration.ofHours(3))).isZero();
    assertThat(countPaddings(7, OTHER, LogPaddingSchedule.CATCH_UP_GRACE)).as("the node catches up first").isZero();
    assertThat(countPaddings(7, OTHER, Duration.ofSeconds(1))).isEqualTo(1);
  }

  @Test
  void repeatedRaftLogPaddingBacksOffUpToTenMinutes() {
    assertThat(countPaddings(7, OTHER, LogPaddingSchedule.CATCH_UP_GRACE.plusSeconds(1))).isEqualTo(1);
    assertThat(countPaddings(7, OTHER, LogPaddingSchedule.FIRST_PAUSE)).isEqualTo(1);
    assertThat(countPaddings(7, OTHER, LogPaddingSchedule.FIRST_PAUSE)).isZero();
    assertThat(countPaddings(7, OTHER, LogPaddingSchedule.FIRST_PAUSE)).isEqualTo(1);
    countPaddings(7, OTHER, Duration.ofHours(1));
    assertThat(countPaddings(7, OTHER, Duration.ofHours(10))).isEqualTo(60);
  }

  @Test
  void newErasureOrLeaderChangeResetsPaddingBackoff() {
    countPaddings(7, OTHER, Duration.ofHours(1));
    assertThat(countPaddings(8, OTHER, LogPaddingSchedule.CATCH_UP_GRACE.plusSeconds(1))).isEqualTo(1);
    countPaddings(8, OTHER, Duration.ofHours(1));
    padding.clear();
    assertThat(countPaddings(8, OTHER, LogPaddingSchedule.CATCH_UP_GRACE.plusSeconds(1))).isEqualTo(1);
  }
}
