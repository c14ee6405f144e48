package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class LoadGeneratorTest {

  private static final Duration SHORT = Duration.ofMillis(200);

  @Test
  void eachClientHasOneOperationInFlight() throws InterruptedException {
    AtomicInteger now = new AtomicInteger();
    AtomicInteger maxInFlight = new AtomicInteger();
    LoadGenerator.runClosedLoop(5, Duration.ZERO, SHORT, () -> {
      maxInFlight.accumulateAndGet(now.incrementAndGet(), Math::max);
      LockSupport.parkNanos(1_000_000);
      now.decrementAndGet();
    });
    assertThat(maxInFlight).hasValue(5);
  }

  @Test
  void rateIsCompletedOperationsOverElapsedTime() throws InterruptedException {
    Round round = LoadGenerator.runClosedLoop(4, Duration.ZERO, SHORT, () -> LockSupport.parkNanos(5_000_000));
    assertThat(round.elapsed()).isGreaterThanOrEqualTo(SHORT);
    assertThat(round.rate()).isCloseTo(round.completedCount() * 1e9 / round.elapsed().toNanos(), within(1e-6));
    assertThat(round.latencyMillis(50)).isGreaterThanOrEqualTo(4.9);
    assertThat(round.latencyMillis(100)).isGreaterThanOrEqualTo(round.latencyMillis(50));
  }

  @Test
  void operationOutlastingMeasurementWindowCountsInRateAndLatency() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    Round round = LoadGenerator.runClosedLoop(1, Duration.ZERO, SHORT, () -> {
      Duration pause = calls.getAndIncrement() == 0 ? SHORT.multipliedBy(2) : Duration.ZERO;
      Thread.sleep(pause);
    });
    assertThat(round.completedCount()).isEqualTo(1);
    assertThat(round.latencyMillis(100)).isGreaterThanOrEqualTo(400);
    assertThat(round.rate()).isLessThanOrEqualTo(2.5);
  }

  @Test
  void warmUpIsNotMeasured() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    Round round = LoadGenerator.runClosedLoop(1, SHORT, SHORT, () -> {
      calls.incrementAndGet();
      LockSupport.parkNanos(1_000_000);
    });
    assertThat(round.completedCount()).isPositive().isLessThan(calls.get());
  }

  @Test
  void errorsAreCountedSeparatelyByMessage() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    Round round = LoadGenerator.runClosedLoop(1, Duration.ZERO, SHORT, () -> {
      LockSupport.parkNanos(1_000_000);
      if (calls.incrementAndGet() == 3)
        throw new IOException("connection lost");
    });
    assertThat(round.errors()).isEqualTo(Map.of("connection lost", 1L));
    assertThat(round.failedCount()).isEqualTo(1);
    assertThat(round.completedCount()).isEqualTo(calls.get() - 1);
  }

  @Test
  void clientsStopAfterRepeatedFailures() throws InterruptedException {
    Round round = LoadGenerator.runClosedLoop(2, Duration.ZERO, Duration.ofHours(1), () -> {
      throw new IOException("no");
    });
    assertThat(round.failedCount()).isEqualTo(20);
    assertThat(round.completedCount()).isZero();
    assertThat(round.rate()).isZero();
  }
}
