package io.spike.raft.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarvationWatchTest {
  private static final Duration ON_TIME = Duration.ofMillis(1);
  private static final Duration THROTTLED = Duration.ofMillis(50);

  private long nanos;
  private int ownPercent = 4;
  private int peerPercent = 100;
  private int polls;
  private Duration requestDelay = Duration.ZERO;
  private Duration responseTime = Duration.ZERO;
  private final StarvationWatch watch = new StarvationWatch(Duration.ofSeconds(2), () -> nanos, () -> ownPercent,
      (_, minPercent, onResponse) -> {
        polls++;
        nanos += responseTime.toNanos();
        onResponse.run();
        return peerPercent >= minPercent;
      });

  @Test
  void starvedNodeStepsAsideAfterTheTimeoutAndReturnsWhenItGetsCpuTime() {
    assertThat(isAsideAfter(1, THROTTLED)).isFalse();
    assertThat(isAsideAfter(2, THROTTLED)).isTrue();

    ownPercent = 100;
    assertThat(isAsideAfter(3, THROTTLED)).isFalse();
  }

  @Test
  void waitingRequestsCountEvenIfTheSamplerIsOnTime() {
    requestDelay = THROTTLED;

    assertThat(isAsideAfter(3, ON_TIME)).isTrue();
  }

  @Test
  void nodeWithALowLimitServesWhileThatIsEnough() {
    assertThat(isAsideAfter(60, ON_TIME)).isFalse();
    assertThat(isAsideAfter(3, THROTTLED)).isTrue();
    assertThat(isAsideAfter(5, ON_TIME)).isFalse();
  }

  @Test
  void overloadedOrPausedNodeDoesNotAskItsPeers() {
    ownPercent = 60;

    assertThat(isAsideAfter(60, THROTTLED)).isFalse();
    assertThat(isAsideAfter(1, Duration.ofMinutes(1))).isFalse();
    assertThat(polls).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, 8", "8, 18", "20, 50"})
  void nodesThatAreThrottledAlikeKeepServingAndRarelyCompare(int own, int peers) {
    ownPercent = own;
    peerPercent = peers;

    assertThat(isAsideAfter(300, THROTTLED)).isFalse();
    assertThat(polls).isBetween(1, 15);
    assertThat(watch.isTooSlowToServe()).isFalse();
  }

  @Test
  void nodeReturnsIfItsPeersLoseTheirAdvantage() {
    assertThat(isAsideAfter(3, THROTTLED)).isTrue();

    peerPercent = 0;
    assertThat(isAsideAfter(3, THROTTLED)).as("after one failed poll").isTrue();
    assertThat(isAsideAfter(4, THROTTLED)).isFalse();
  }

  @Test
  void nodeThatCannotPollItsPeersInTimeIsUnreadyUntilItCan() {
    peerPercent = 0;
    responseTime = Duration.ofSeconds(5);
    assertThat(isAsideAfter(20, THROTTLED)).isFalse();
    assertThat(watch.isTooSlowToServe()).isTrue();

    responseTime = Duration.ofSeconds(1);
    assertThat(isAsideAfter(4, THROTTLED)).isFalse();
    assertThat(watch.isTooSlowToServe()).isFalse();
  }

  private boolean isAsideAfter(int seconds, Duration delay) {
    for (long end = nanos + Duration.ofSeconds(seconds).toNanos(); nanos < end;) {
      nanos += StarvationWatch.INTERVAL.plus(delay).toNanos();
      watch.sample(requestDelay.toNanos());
    }
    return watch.stall().isPresent();
  }
}
