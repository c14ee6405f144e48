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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Generates load with one virtual thread per client. In a closed loop, each client starts its next operation when the
 * previous one ends. At a fixed rate, latency is measured from each operation's scheduled start, which avoids
 * coordinated omission; above the system's capacity, late operations queue up and extend the run.
 */
final class Load {

  /** Enough for percentiles to within 0.1 %. */
  private static final int SIGNIFICANT_DIGITS = 3;
  /** A client gives up after this many consecutive failures, which can be much faster than real operations. */
  private static final int MAX_CONSECUTIVE_FAILURES = 10;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final Duration UNLIMITED = Duration.ofDays(365);

  private Load() {}

  /** The operation to measure. Called by many threads. */
  @FunctionalInterface
  interface Operation {

    /** Runs one operation; an exception counts as an error. */
    void run() throws Exception;
  }

  /**
   * Runs {@code operation} in a closed loop for {@code warmUp} and then for {@code measured}.
   *
   * <p>Counts operations that start within the measured time. The rate covers the time until the last one ends, so a
   * hang affects both rate and latency. Errors include the warm-up.
   */
  static Round closed(int inFlight, Duration warmUp, Duration measured, Operation operation)
      throws InterruptedException {
    long begin = System.nanoTime();
    return run(inFlight, begin + warmUp.toNanos(), measured, operation, System::nanoTime);
  }

  /**
   * Like {@link #closed}, but starts operations at a fixed rate.
   *
   * @param callers maximum operations in flight; waiting for a free client counts as latency
   * @param perSecond total rate of all clients
   */
  static Round atRate(int callers, double perSecond, Duration warmUp, Duration measured, Operation operation)
      throws InterruptedException {
    double interval = NANOS_PER_SECOND / perSecond;
    AtomicLong count = new AtomicLong();
    long begin = System.nanoTime();
    return run(callers, begin + warmUp.toNanos(), measured, operation,
        () -> begin + (long) (count.getAndIncrement() * interval));
  }

  /** Like {@link #closed} without warm-up, until {@code ended}, which is checked before each operation. */
  static Round until(BooleanSupplier ended, int inFlight, Operation operation) throws InterruptedException {
    return run(inFlight, System.nanoTime(), UNLIMITED, operation,
        () -> ended.getAsBoolean() ? Long.MAX_VALUE : System.nanoTime());
  }

  private static Round run(int callers, long from, Duration measured, Operation operation, LongSupplier due)
      throws InterruptedException {
    // Shared: hundreds of per-client histograms would cause GC pauses that distort the timings.
    Histogram latencies = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
    List<Future<Worker>> workers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < callers; i++) {
        workers.add(threads.submit(() -> new Worker(operation, due, latencies).run(from, from + measured.toNanos())));
      }
    }
    return merge(callers, from, latencies, workers);
  }

  private static Round merge(int inFlight, long from, Histogram latencies, List<Future<Worker>> workers)
      throws InterruptedException {
    Map<String, Long> errors = new TreeMap<>();
    long last = from + 1;
    for (Future<Worker> future : workers) {
      Worker worker = await(future);
      worker.errors.forEach((text, count) -> errors.merge(text, count, Long::sum));
      last = Math.max(last, worker.lastEnd);
    }
    return new Round(inFlight, Duration.ofNanos(last - from), latencies, errors);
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
    /** The next operation's scheduled start, in {@link System#nanoTime} time. */
    private final LongSupplier due;
    private final Histogram latencies;
    private final Map<String, Long> errors = new TreeMap<>();
    private long lastEnd = Long.MIN_VALUE;

    Worker(Operation operation, LongSupplier due, Histogram latencies) {
      this.operation = operation;
      this.due = due;
      this.latencies = latencies;
    }

    Worker run(long from, long to) {
      lastEnd = from;
      int failures = 0;
      for (long start; (start = due.getAsLong()) < to && failures < MAX_CONSECUTIVE_FAILURES;) {
        for (long early; (early = start - System.nanoTime()) > 0;) {
          LockSupport.parkNanos(early);
        }
        if (!attempt()) {
          failures++;
          continue;
        }
        failures = 0;
        long end = System.nanoTime();
        if (start >= from) {
          latencies.recordValue(end - start);
          lastEnd = end;
        }
      }
      return this;
    }

    /** Whether it succeeded. */
    private boolean attempt() {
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
