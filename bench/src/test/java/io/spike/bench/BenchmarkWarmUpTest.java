package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BenchmarkWarmUpTest {

  @Test
  void continuesThroughTemporarySlowdowns() {
    WarmUp warmUp = new WarmUp(WarmUp.DEFAULT_MAX_PERIODS);
    for (double rate : new double[]{400, 390, 600, 800, 780, 700, 790, 850}) {
      warmUp.recordPeriod(rate, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
  }

  @Test
  void endsAfterFourPeriodsWithoutThroughputIncrease() {
    WarmUp warmUp = new WarmUp(WarmUp.DEFAULT_MAX_PERIODS);
    for (double rate : new double[]{1000, 1015, 1005, 1012}) {
      warmUp.recordPeriod(rate, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
    warmUp.recordPeriod(990, 0);
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void continuesWhileThroughputRisesInSmallSteps() {
    WarmUp warmUp = new WarmUp(WarmUp.DEFAULT_MAX_PERIODS);
    double rate = 1000;
    for (int i = 0; i < 12; i++) {
      warmUp.recordPeriod(rate *= 1.015, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
  }

  @Test
  void endsAtMaxPeriodsDespiteRisingThroughput() {
    WarmUp warmUp = new WarmUp(WarmUp.DEFAULT_MAX_PERIODS);
    double rate = 1;
    for (int i = 0; i < WarmUp.DEFAULT_MAX_PERIODS; i++) {
      assertThat(warmUp.isDone()).isFalse();
      warmUp.recordPeriod(rate *= 2, 0);
    }
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void continuesWhileJitCompilersAreBusy() {
    WarmUp warmUp = new WarmUp(WarmUp.DEFAULT_MAX_PERIODS);
    for (int i = 0; i < 10; i++) {
      warmUp.recordPeriod(1000, 0.2);
      assertThat(warmUp.isDone()).isFalse();
    }
    warmUp.recordPeriod(1000, 0.04);
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void keepsErrorsOfAllPeriods() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    List<String> messages = new ArrayList<>();
    Round warm = WarmUp.run(2, Duration.ofMillis(20), WarmUp.DEFAULT_MAX_PERIODS, () -> {
      if (calls.incrementAndGet() == 1)
        throw new IllegalStateException("once");
    }, Stream::empty, messages::add);
    assertThat(warm.errors()).containsOnly(Map.entry("once", 1L));
    assertThat(messages).hasSizeBetween(5, WarmUp.DEFAULT_MAX_PERIODS)
        .allMatch(line -> line.startsWith("warming up for 0 s: "));
  }

  @Test
  void previouslyWarmedUpCodePathGetsOnlyOneWarmUpPeriod() {
    Session session = new Session(12);
    SystemUnderTest gets = subject().withWarmUpKey("read");
    assertThat(session.warmUpPeriods(gets)).isEqualTo(12);
    assertThat(session.warmUpPeriods(gets)).isEqualTo(1);
    assertThat(session.warmUpPeriods(subject().withWarmUpKey("write"))).isEqualTo(12);
    assertThat(session.warmUpPeriods(subject())).isEqualTo(12);
    assertThat(session.warmUpPeriods(subject())).as("a subject with its own processes starts cold").isEqualTo(12);
  }

  private static SystemUnderTest subject() {
    return new SystemUnderTest("a", "a", () -> {}, Stream::empty, Path.of(""));
  }
}
