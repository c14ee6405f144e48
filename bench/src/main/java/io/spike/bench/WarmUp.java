package io.spike.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Detects the end of JIT warm-up, which varies fourfold between machines. Warm-up ends when compilers use less than 5%
 * of the CPU and none of the last four rates beat the previous best by 2%, or after {@link #MAX} periods by default.
 * Rates alone are not enough: with four processes on two cores, compilation takes minutes and the rate rises only
 * slowly.
 */
final class WarmUp {

  /** The default maximum number of warm-up periods. */
  static final int MAX = 60;
  private static final int MAX_FLAT_PERIODS = 4;
  private static final double GROWTH = 1.02;
  private static final double MAX_COMPILER_SHARE = 0.05;

  private final int max;
  private double best;
  private int flatPeriods;
  private int count;
  private double compiling;

  /** Ends after at most {@code max} periods. */
  WarmUp(int max) {
    this.max = max;
  }

  /**
   * Runs {@code operation} until it is warm.
   *
   * @param period duration of a period; zero skips the warm-up
   * @param max maximum number of periods, usually {@link #MAX}
   * @param servers the current server processes; this process is also monitored
   * @param progress receives each period's rate
   * @return the last period, with the errors of all periods
   */
  static Round run(int callers, Duration period, int max, Load.Operation operation,
      Supplier<Stream<ProcessHandle>> servers, Consumer<String> progress) throws InterruptedException {
    if (period.isZero())
      return Load.closed(1, Duration.ZERO, Duration.ofNanos(1), operation);
    WarmUp state = new WarmUp(max);
    Round all = null;
    while (!state.isDone()) {
      JitCpuTime before = compilers(servers);
      Round round = Load.closed(callers, Duration.ZERO, period, operation);
      double share = share(compilers(servers).since(before), period);
      progress.accept(String.format(Locale.ROOT, "warming up for %d s: %.0f/s, JIT compilation uses %.0f %% of the CPU",
          period.toSeconds(), round.rate(), 100 * share));
      state.add(round.rate(), share);
      all = all == null ? round : round.withErrorsOf(all);
    }
    return Objects.requireNonNull(all);
  }

  /** Opens a subject and warms it up with its first case. */
  static Round run(Subject subject, int callers, Duration period, int max, Consumer<String> progress)
      throws BenchException, InterruptedException {
    try (Subject.Handle _ = subject.open()) {
      return run(callers, period, max, subject.cases().getFirst().operation(), subject.servers(), progress);
    }
  }

  private static JitCpuTime compilers(Supplier<Stream<ProcessHandle>> servers) {
    return JitCpuTime.of(Stream.concat(servers.get(), Stream.of(ProcessHandle.current())));
  }

  /** The share of all CPUs. */
  private static double share(Duration taken, Duration period) {
    return (double) taken.toNanos() / period.toNanos() / Runtime.getRuntime().availableProcessors();
  }

  /**
   * Records one period.
   *
   * @param rate operations per second
   * @param share of the CPU used by compilers, 0 to 1
   */
  void add(double rate, double share) {
    compiling = share;
    boolean grew = rate > best * GROWTH;
    flatPeriods = grew ? 0 : flatPeriods + 1;
    // Small gains accumulate.
    best = grew ? rate : best;
    count++;
  }

  /** Whether warm-up is over. */
  boolean isDone() {
    return flatPeriods >= MAX_FLAT_PERIODS && compiling < MAX_COMPILER_SHARE || count >= max;
  }
}
