package io.spike.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * When code is warm: machines differ fourfold in how long they compile, so a fixed time measures the compiler on some.
 * Done when compilers take less than a twentieth of the processors and none of the last four rates was a fiftieth above the best before
 * it, or after {@link #MAX} stretches unless told otherwise. Rates alone do not tell: where four processes share two cores compilers are
 * busy for minutes, each rate is hardly above the last, and one lucky one ends it.
 */
final class WarmUp {

  /** Rates after which nobody waits any longer. */
  static final int MAX = 60;
  private static final int WITHOUT_GROWTH = 4;
  private static final double GROWTH = 1.02;
  private static final double QUIET = 0.05;

  private final int most;
  private double best;
  private int flat;
  private int count;
  private double compiling;

  /** Done after {@code most} stretches in any case. */
  WarmUp(int most) {
    this.most = most;
  }

  /**
   * Runs {@code operation} until it is warm.
   *
   * @param stretch how long before the rate is looked at; zero: not at all
   * @param most how many stretches at most, {@link #MAX} unless there is reason
   * @param servers the processes that serve it, as they are now; this one is watched, too
   * @param say is told each rate
   * @return the last stretch, with the errors of all
   */
  static Round run(int callers, Duration stretch, int most, Load.Operation operation,
      Supplier<Stream<ProcessHandle>> servers, Consumer<String> say) throws InterruptedException {
    if (stretch.isZero())
      return Load.closed(1, Duration.ZERO, Duration.ofNanos(1), operation);
    WarmUp progress = new WarmUp(most);
    Round all = null;
    while (!progress.isDone()) {
      Compilers before = compilers(servers);
      Round round = Load.closed(callers, Duration.ZERO, stretch, operation);
      double share = share(compilers(servers).since(before), stretch);
      say.accept(String.format(Locale.ROOT, "warming up for %d s: %.0f/s, compilers take %.0f %% of the processors",
          stretch.toSeconds(), round.rate(), 100 * share));
      progress.add(round.rate(), share);
      all = all == null ? round : round.withErrorsOf(all);
    }
    return Objects.requireNonNull(all);
  }

  /** The same for a subject, which is opened for it. */
  static Round run(Subject subject, int callers, Duration stretch, int most, Consumer<String> say)
      throws BenchException, InterruptedException {
    try (Subject.Open _ = subject.open()) {
      return run(callers, stretch, most, subject.operation(), subject.servers(), say);
    }
  }

  private static Compilers compilers(Supplier<Stream<ProcessHandle>> servers) {
    return Compilers.of(Stream.concat(servers.get(), Stream.of(ProcessHandle.current())));
  }

  /** Of all processors. */
  private static double share(Duration taken, Duration stretch) {
    return (double) taken.toNanos() / stretch.toNanos() / Runtime.getRuntime().availableProcessors();
  }

  /**
   * Takes what was measured in the next stretch of equal length.
   *
   * @param rate operations a second
   * @param share of the processors that compilers took, 0 to 1
   */
  void add(double rate, double share) {
    compiling = share;
    boolean grew = rate > best * GROWTH;
    flat = grew ? 0 : flat + 1;
    // Small steps count together.
    best = grew ? rate : best;
    count++;
  }

  /** Whether to measure now. */
  boolean isDone() {
    return flat >= WITHOUT_GROWTH && compiling < QUIET || count >= most;
  }
}
