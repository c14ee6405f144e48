package io.spike.raft.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The leader is {@code a}. Its peers' clocks read 1000 s. */
class ClockSkewGuardTest {

  private static final long SECOND = 1_000_000_000L;
  private static final long NOW = 1000 * SECOND;
  private static final long DAY = Duration.ofDays(1).toNanos();
  private static final long TOLERANCE = ClockGuard.MAX_SKEW.toNanos();

  private long own = NOW;
  private long monotonic = 77 * SECOND;
  private final ClockGuard guard = new ClockGuard("a", () -> Instant.ofEpochSecond(0, own), () -> monotonic,
      () -> new Voters(Set.of("a", "b", "c"), Set.of()));

  private void observe(String peer, long clock) {
    guard.recordClock(peer, clock, monotonic);
  }

  private long stamp() {
    return guard.timestamp(1, () -> CompletableFuture.completedFuture(null)).join();
  }

  private ClockGuard beginTerm() {
    stamp();
    return guard;
  }

  @Test
  void entriesUseLeaderTimeWhenClocksAgree() {
    beginTerm();
    observe("b", NOW + TOLERANCE / 2);
    observe("c", NOW - TOLERANCE / 2);
    assertThat(stamp()).isEqualTo(NOW);
    assertThat(guard.readClocks().isAhead() || guard.readClocks().isBehind()).isFalse();
  }

  @Test
  void offsetsAreRelativeToMedianClock() {
    own = NOW + 3 * SECOND;
    beginTerm();
    observe("b", NOW);
    observe("c", NOW - SECOND);
    observe("gone", NOW);
    assertThat(guard.offsets()).isEqualTo(
        Map.of("a", Duration.ofSeconds(3), "b", Duration.ZERO, "c", Duration.ofSeconds(-1)));
  }

  @Test
  void leaderClockAheadIsClampedToPeerTimePlusTolerance() {
    own = NOW + DAY;
    beginTerm();
    observe("b", NOW);
    assertThat(stamp()).as("with one peer known").isEqualTo(NOW + TOLERANCE);
    observe("c", NOW + 1);
    assertThat(stamp()).as("with both").isEqualTo(NOW + 1 + TOLERANCE);
    assertThat(guard.readClocks().isAhead()).isTrue();
  }

  @Test
  void singlePeerWithClockAheadIsIgnoredAndIneligibleAsLeader() {
    beginTerm();
    observe("b", NOW + DAY);
    assertThat(stamp()).isEqualTo(NOW);
    observe("c", NOW);
    assertThat(stamp()).isEqualTo(NOW);
    assertThat(guard.isNearMedian("b")).isFalse();
    assertThat(guard.isNearMedian("c")).isTrue();
    assertThat(guard.isNearMedian("d")).isFalse();
  }

  @Test
  void leaderWithClockBehindUsesOwnTimeAndReportsSkew() {
    own = NOW - DAY;
    beginTerm();
    observe("b", NOW);
    observe("c", NOW);
    assertThat(stamp()).isEqualTo(NOW - DAY);
    assertThat(guard.readClocks().isBehind()).isTrue();
  }

  @Test
  void peerClockEstimatesAdvanceWithMonotonicTime() {
    beginTerm();
    observe("b", NOW);
    observe("c", NOW);
    monotonic += 10 * SECOND;
    own = NOW + DAY;
    assertThat(stamp()).isEqualTo(NOW + 10 * SECOND + TOLERANCE);
  }

  @Test
  void peerClockSampleUsesRoundTripMidpointUnlessResponseIsTooSlow() {
    own = NOW + DAY;
    beginTerm();
    guard.recordClock("b", NOW, monotonic - ClockGuard.MAX_ROUND_TRIP.toNanos() - 1);
    assertThat(stamp()).as("no usable sample").isEqualTo(NOW + DAY);
    guard.recordClock("b", NOW, monotonic - SECOND / 10);
    assertThat(stamp()).isEqualTo(NOW + SECOND / 20 + TOLERANCE);
  }

  @Test
  void peerClocksArePolledOncePerTerm() {
    AtomicInteger polls = new AtomicInteger();
    own = NOW + DAY;
    for (long term : new long[]{1, 1, 2, 2, 2}) {
      CompletableFuture<@Nullable Void> responses = new CompletableFuture<>();
      CompletableFuture<Long> stamp = guard.timestamp(term, () -> {
        polls.incrementAndGet();
        return responses;
      });
      if (!stamp.isDone()) {
        observe("b", NOW);
        responses.complete(null);
      }
      assertThat(stamp.join()).isEqualTo(NOW + TOLERANCE);
    }
    assertThat(polls).hasValue(2);
  }

  @Test
  void clocksOfNonVotersAreIgnored() {
    beginTerm();
    own = NOW + DAY;
    observe("x", NOW);
    observe("y", NOW);
    assertThat(stamp()).isEqualTo(NOW + DAY);
    assertThat(guard.hasMajorityOfClocks()).isFalse();
  }
}
