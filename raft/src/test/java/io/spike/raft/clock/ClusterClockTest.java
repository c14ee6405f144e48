package io.spike.raft.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Voters;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterClockTest {

  private static final long HOUR = 3_600_000_000_000L;
  private static final long NOW = 1000 * HOUR;

  private long own = NOW;
  private long monotonic;
  private Set<String> voters = Set.of("a", "b", "c");
  private final ClusterClock clock = new ClusterClock("a", () -> Instant.ofEpochSecond(0, own), () -> monotonic,
      () -> new Voters(voters, Set.of()));

  private void hear(String peer, long time) {
    clock.recordClock(peer, time);
    clock.update();
  }

  private long time() {
    return ClockGuard.toEpochNanos(clock.instant());
  }

  @Test
  void ownClockAloneIsNotTrusted() {
    assertThat(clock.hasMajority()).isFalse();
    voters = Set.of("a");
    assertThat(clock.hasMajority()).isTrue();
  }

  @Test
  void slowClockLosesAgainstOnePeer() {
    own = NOW - HOUR;
    hear("b", NOW);
    assertThat(clock.hasMajority()).isTrue();
    assertThat(time()).isEqualTo(NOW);
  }

  @Test
  void fastClockLosesAgainstTwoOthers() {
    hear("b", NOW + HOUR);
    hear("c", NOW);
    assertThat(time()).isEqualTo(NOW);
  }

  @Test
  void durationDoesNotCountFromFastClock() {
    hear("b", NOW + HOUR);
    assertThat(ClockGuard.toEpochNanos(clock.earlierInstant())).isEqualTo(NOW);
  }

  @Test
  void silentPeersKeepAdvancing() {
    hear("b", NOW);
    hear("c", NOW);
    own = NOW - HOUR;
    monotonic = HOUR;
    assertThat(time()).isEqualTo(NOW + HOUR);
  }

  @Test
  void formerVoterDoesNotCount() {
    hear("b", NOW + HOUR);
    voters = Set.of("a");
    clock.update();
    assertThat(time()).isEqualTo(NOW);
  }
}
