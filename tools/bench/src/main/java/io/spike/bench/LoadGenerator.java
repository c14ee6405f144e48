package io.spike.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Generates load with one virtual thread per client. In a closed loop, each client starts its next operation when the
 * previous one ends.
 */
final class LoadGenerator {

  /** Enough for percentiles to within 0.1 %. */
  private static final int SIGNIFICANT_DIGITS = 3;
  /** A client gives up after this many consecutive failures, which can be much faster than real operations. */
  private static final int MAX_CONSECUTIVE_FAILURES = 10;
  private static final Duration UNLIMITED = Duration.ofDays(365);

  private LoadGenerator() {}

  /** The operation to measure. Called by many threads. */
  @FunctionalInterface
  interface Operation {

    /** Runs one operation; an exception counts as an error. */
    void run() throws Exception;
  }

  /**
   * Runs {@code operation} in a closed loop for {@code warmUp} and then for {@code measuredDuration}.
   *
   * <p>Counts operations that start within the measured time. The rate covers the time until the last one ends, so a
   * hang affects both rate and latency. Errors include the warm-up.
   */
  static Round runClosedLoop(int inFlight, Duration warmUp, Duration measuredDuration, Operation operation)
      throws InterruptedException {
    long begin = System.nanoTime();
    return run(inFlight, begin + warmUp.toNanos(), measuredDuration, operation, System::nanoTime);
  }

  /** Like {@link #runClosedLoop} without warm-up, until {@code isFinished}, which is checked before each operation. */
  static Round runUntil(BooleanSupplier isFinished, int inFlight, Operation operation) throws InterruptedException {
    return run(inFlight, System.nanoTime(), UNLIMITED, operation,
        () -> isFinished.getAsBoolean() ? Long.MAX_VALUE : System.nanoTime());
  }

  private static Round run(int callers, long measureFromNanos, Duration measuredDuration, Operation operation,
      LongSupplier nextStartNanos)
      throws InterruptedException {
    // Shared: hundreds of per-client histograms would cause GC pauses that distort the timings.
    Histogram latencies = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
    List<Future<Worker>> workers = new ArrayList<>();
    // A single client gets a platform thread, so that it never queues behind the virtual threads of another load.
    try (ExecutorService threads = callers == 1
        ? Executors.newSingleThreadExecutor()
        : Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < callers; i++) {
        workers.add(threads.submit(() -> new Worker(operation, nextStartNanos, latencies).run(measureFromNanos,
            measureFromNanos + measuredDuration.toNanos())));
      }
    }
    return merge(callers, measureFromNanos, latencies, workers);
  }

  private static Round merge(int inFlight, long measureFromNanos, Histogram latencies, List<Future<Worker>> workers)
      throws InterruptedException {
    Map<String, Long> errors = new TreeMap<>();
    long last = measureFromNanos + 1;
    for (Future<Worker> future : workers) {
      Worker worker = await(future);
      worker.errors.forEach((text, count) -> errors.merge(text, count, Long::sum));
      last = Math.max(last, worker.lastEnd);
    }
    return new Round(inFlight, Duration.ofNanos(last - measureFromNanos), latencies, errors);
  }

  private static Worker await(Future<Worker> worker) throws InterruptedException {
    try {
      return worker.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a benchmark client failed", e.getCause());
    }
  }

  /** One client; read its fields after it finishes. */
  private static final class Worker {

    private final Operation operation;
    /** The next operation's start, in {@link System#nanoTime} time. */
    private final LongSupplier nextStartNanos;
    private final Histogram latencies;
    private final Map<String, Long> errors = new TreeMap<>();
    private long lastEnd = Long.MIN_VALUE;

    Worker(Operation operation, LongSupplier nextStartNanos, Histogram latencies) {
      this.operation = operation;
      this.nextStartNanos = nextStartNanos;
      this.latencies = latencies;
    }

    Worker run(long measureFromNanos, long measureUntilNanos) {
      lastEnd = measureFromNanos;
      int failures = 0;
      for (long start; (start = nextStartNanos.getAsLong()) < measureUntilNanos
          && failures < MAX_CONSECUTIVE_FAILURES;) {
        if (!tryOperation()) {
          failures++;
          continue;
        }
        failures = 0;
        long end = System.nanoTime();
        if (start >= measureFromNanos) {
          latencies.recordValue(end - start);
          lastEnd = end;
        }
      }
      return this;
    }

    /** Whether it succeeded. */
    private boolean tryOperation() {
      try {
        operation.run();
        return true;
      } catch (Exception e) {
        errors.merge(e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage(), 1L, Long::sum);
        return false;
      }
    }
  }
}
