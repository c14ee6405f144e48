package io.spike.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Detects the end of JIT warm-up, which varies fourfold between machines. Warm-up ends when compilers use less than 5%
 * of the CPU and none of the last four rates beat the previous best by 2%, or after {@link #DEFAULT_MAX_PERIODS} periods by default.
 * Rates alone are not enough: with four processes on two cores, compilation takes minutes and the rate rises only
 * slowly.
 */
final class WarmUp {

  /** The default maximum number of warm-up periods. */
  static final int DEFAULT_MAX_PERIODS = 60;
  private static final int MAX_FLAT_PERIODS = 4;
  private static final double MIN_GROWTH_FACTOR = 1.02;
  private static final double MAX_COMPILER_SHARE = 0.05;

  private final int maxPeriods;
  private double bestRate;
  private int flatPeriods;
  private int periodCount;
  private double lastCompilerShare;

  /** Ends after at most {@code maxPeriods} periods. */
  WarmUp(int maxPeriods) {
    this.maxPeriods = maxPeriods;
  }

  /**
   * Runs {@code operation} until it is warm.
   *
   * @param period duration of a period; zero skips the warm-up
   * @param maxPeriods maximum number of periods, usually {@link #DEFAULT_MAX_PERIODS}
   * @param servers the current server processes; this process is also monitored
   * @param progress receives each period's rate
   * @return the last period, with the errors of all periods
   */
  static Round run(int callers, Duration period, int maxPeriods, LoadGenerator.Operation operation,
      Supplier<Stream<ProcessHandle>> servers, Consumer<String> progress) throws InterruptedException {
    if (period.isZero())
      return LoadGenerator.runClosedLoop(1, Duration.ZERO, Duration.ofNanos(1), operation);
    WarmUp state = new WarmUp(maxPeriods);
    Round lastRound = null;
    while (!state.isDone()) {
      JitCpuTime before = compilerCpuTime(servers);
      Round round = LoadGenerator.runClosedLoop(callers, Duration.ZERO, period, operation);
      double share = cpuShare(compilerCpuTime(servers).since(before), period);
      progress.accept(String.format(Locale.ROOT, "warming up for %d s: %.0f/s, JIT compilation uses %.0f %% of the CPU",
          period.toSeconds(), round.rate(), 100 * share));
      state.recordPeriod(round.rate(), share);
      lastRound = lastRound == null ? round : round.withErrorsOf(lastRound);
    }
    return Objects.requireNonNull(lastRound);
  }

  /** Opens a subject and warms it up with its first case. */
  static Round run(SystemUnderTest subject, int callers, Duration period, int maxPeriods, Consumer<String> progress)
      throws BenchException, InterruptedException {
    try (SystemUnderTest.Handle _ = subject.open()) {
      return run(callers, period, maxPeriods, subject.cases().getFirst().operation(), subject.servers(), progress);
    }
  }

  private static JitCpuTime compilerCpuTime(Supplier<Stream<ProcessHandle>> servers) {
    return JitCpuTime.of(Stream.concat(servers.get(), Stream.of(ProcessHandle.current())));
  }

  /** The share of all CPUs. */
  private static double cpuShare(Duration cpuTime, Duration period) {
    return (double) cpuTime.toNanos() / period.toNanos() / Runtime.getRuntime().availableProcessors();
  }

  /**
   * Records one period.
   *
   * @param rate operations per second
   * @param share of the CPU used by compilers, 0 to 1
   */
  void recordPeriod(double rate, double share) {
    lastCompilerShare = share;
    boolean grew = rate > bestRate * MIN_GROWTH_FACTOR;
    flatPeriods = grew ? 0 : flatPeriods + 1;
    // Small gains accumulate.
    bestRate = grew ? rate : bestRate;
    periodCount++;
  }

  /** Whether warm-up is over. */
  boolean isDone() {
    return flatPeriods >= MAX_FLAT_PERIODS && lastCompilerShare < MAX_COMPILER_SHARE || periodCount >= maxPeriods;
  }
}
