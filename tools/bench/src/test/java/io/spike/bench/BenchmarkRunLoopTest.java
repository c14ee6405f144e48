package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class BenchmarkRunLoopTest {

  private static final Duration SHORT = Duration.ofMillis(50);

  @Test
  void orderOfMeasuredSystemsReversesEachRound() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    SystemUnderTest first = subject("a", () -> pause(calls), () -> () -> {});
    SystemUnderTest second = subject("b", () -> pause(calls), () -> () -> {});
    List<String> messages = new ArrayList<>();
    List<Series> series = AlternatingRunner.run(List.of(first, second), 2, Duration.ZERO, SHORT, 3, messages::add);
    assertThat(messages).extracting(text -> text.substring(0, 1)).containsExactly("a", "b", "b", "a", "a", "b");
    assertThat(series).extracting(Series::key).containsExactly("a", "b");
    assertThat(series).allSatisfy(some -> assertThat(some.rounds()).hasSize(3));
    assertThat(calls).hasPositiveValue();
  }

  @Test
  void setupAndTeardownSurroundEachMeasurementOfSystem() throws Exception {
    List<String> messages = new ArrayList<>();
    SystemUnderTest withSetup = subject("a", () -> LockSupport.parkNanos(1_000_000),
        () -> {
          messages.add("opened");
          return () -> messages.add("closed");
        });
    SystemUnderTest other = subject("b", () -> LockSupport.parkNanos(1_000_000), () -> () -> {});
    AlternatingRunner.run(List.of(withSetup, other), 1, Duration.ZERO, SHORT, 2,
        text -> messages.add(text.substring(0, 1)));
    assertThat(messages).containsExactly("a", "opened", "closed", "b", "b", "a", "opened", "closed");
  }

  @Test
  void medianRoundIsChosenByThroughput() {
    List<Round> rounds = Stream.of(200, 1000, 50).map(BenchmarkRunLoopTest::round).toList();
    Series series = new Series("a", "a", rounds);
    assertThat(series.median()).isSameAs(rounds.getFirst());
  }

  @Test
  void usageMeterReportsProcessCpuAndMemory() throws InterruptedException {
    ResourceUsage.Meter meter = new ResourceUsage.Meter(Stream.of(ProcessHandle.current()), Path.of(""));
    long end = System.nanoTime() + Duration.ofMillis(300).toNanos();
    long sum = 0;
    while (System.nanoTime() < end) {
      sum += end;
    }
    Optional<ResourceUsage> used = meter.read();
    assertThat(sum).isNotZero();
    assertThat(used).hasValueSatisfying(usage -> {
      assertThat(usage.serverCpuTime()).isPositive();
      assertThat(usage.residentBytes()).isGreaterThan(1 << 20);
    });
    assertThat(new ResourceUsage.Meter(Stream.empty(), Path.of("")).read()).isEmpty();
  }

  private static SystemUnderTest subject(String key, LoadGenerator.Operation operation, SystemUnderTest.Setup setup) {
    return new SystemUnderTest(key, List.of(new SystemUnderTest.Case(key, key, operation, clients -> clients)),
        Stream::empty, Path.of(""), setup);
  }

  private static Round round(int completed) {
    Histogram latencies = new Histogram(3);
    latencies.recordValueWithCount(1, completed);
    return new Round(1, Duration.ofSeconds(1), latencies, Map.of());
  }

  private static void pause(AtomicInteger calls) {
    calls.incrementAndGet();
    LockSupport.parkNanos(1_000_000);
  }
}
