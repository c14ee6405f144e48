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

class WarmUpTest {

  @Test
  void continuesThroughTemporarySlowdowns() {
    WarmUp warmUp = new WarmUp(WarmUp.MAX);
    for (double rate : new double[]{400, 390, 600, 800, 780, 700, 790, 850}) {
      warmUp.add(rate, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
  }

  @Test
  void endsAfterFourPeriodsWithoutThroughputIncrease() {
    WarmUp warmUp = new WarmUp(WarmUp.MAX);
    for (double rate : new double[]{1000, 1015, 1005, 1012}) {
      warmUp.add(rate, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
    warmUp.add(990, 0);
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void continuesWhileThroughputRisesInSmallSteps() {
    WarmUp warmUp = new WarmUp(WarmUp.MAX);
    double rate = 1000;
    for (int i = 0; i < 12; i++) {
      warmUp.add(rate *= 1.015, 0);
      assertThat(warmUp.isDone()).isFalse();
    }
  }

  @Test
  void endsAtMaxPeriodsDespiteRisingThroughput() {
    WarmUp warmUp = new WarmUp(WarmUp.MAX);
    double rate = 1;
    for (int i = 0; i < WarmUp.MAX; i++) {
      assertThat(warmUp.isDone()).isFalse();
      warmUp.add(rate *= 2, 0);
    }
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void continuesWhileJitCompilersAreBusy() {
    WarmUp warmUp = new WarmUp(WarmUp.MAX);
    for (int i = 0; i < 10; i++) {
      warmUp.add(1000, 0.2);
      assertThat(warmUp.isDone()).isFalse();
    }
    warmUp.add(1000, 0.04);
    assertThat(warmUp.isDone()).isTrue();
  }

  @Test
  void keepsErrorsOfAllPeriods() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    List<String> messages = new ArrayList<>();
    Round warm = WarmUp.run(2, Duration.ofMillis(20), WarmUp.MAX, () -> {
      if (calls.incrementAndGet() == 1)
        throw new IllegalStateException("once");
    }, Stream::empty, messages::add);
    assertThat(warm.errors()).containsOnly(Map.entry("once", 1L));
    assertThat(messages).hasSizeBetween(5, WarmUp.MAX).allMatch(line -> line.startsWith("warming up for 0 s: "));
  }

  @Test
  void previouslyWarmedUpCodePathGetsOnlyOneWarmUpPeriod() {
    Session session = new Session(12);
    Subject gets = subject().withCode("read");
    assertThat(session.warmUpPeriods(gets)).isEqualTo(12);
    assertThat(session.warmUpPeriods(gets)).isEqualTo(1);
    assertThat(session.warmUpPeriods(subject().withCode("write"))).isEqualTo(12);
    assertThat(session.warmUpPeriods(subject())).isEqualTo(12);
    assertThat(session.warmUpPeriods(subject())).as("a subject with its own processes starts cold").isEqualTo(12);
  }

  private static Subject subject() {
    return new Subject("a", "a", () -> {}, Stream::empty, Path.of(""));
  }
}
