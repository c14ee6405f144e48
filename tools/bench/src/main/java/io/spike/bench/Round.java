package io.spike.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * The result of one timed run of a benchmark load at one concurrency level.
 *
 * @param inFlight number of clients, each with one operation in flight
 * @param elapsed from the end of the warm-up to the end of the last operation
 * @param latencies of successful operations, in nanoseconds; not modified afterwards
 * @param errors count per error message, including the warm-up
 * @param usage resource usage; empty if not measured
 */
record Round(int inFlight, Duration elapsed, Histogram latencies, Map<String, Long> errors,
    Optional<ResourceUsage> usage) {

  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final int SIGNIFICANT_DIGITS = 3;

  Round {
    errors = Collections.unmodifiableMap(new TreeMap<>(errors));
  }

  /** Without resource usage. */
  Round(int inFlight, Duration elapsed, Histogram latencies, Map<String, Long> errors) {
    this(inFlight, elapsed, latencies, errors, Optional.empty());
  }

  /** A single operation that took {@code time}, which must be positive. */
  static Round ofSingleOperation(Duration time) {
    Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    latencies.recordValue(time.toNanos());
    return new Round(1, time, latencies, Map.of());
  }

  /** A round without load that lasted {@code time}. */
  static Round idle(Duration time) {
    return new Round(0, time, new Histogram(SIGNIFICANT_DIGITS), Map.of());
  }

  long completedCount() {
    return latencies.getTotalCount();
  }

  double rate() {
    return completedCount() * NANOS_PER_SECOND / elapsed.toNanos();
  }

  /** The latency of successful operations at {@code percentile}, in milliseconds; 100 is the maximum. */
  double latencyMillis(double percentile) {
    return latencies.getValueAtPercentile(percentile) / NANOS_PER_MILLI;
  }

  long failedCount() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  /** A copy that includes the errors of an earlier round. */
  Round withErrorsOf(Round before) {
    Map<String, Long> all = new TreeMap<>(errors);
    before.errors.forEach((text, count) -> all.merge(text, count, Long::sum));
    return new Round(inFlight, elapsed, latencies, all, usage);
  }

  Round withUsage(ResourceUsage used) {
    return new Round(inFlight, elapsed, latencies, errors, Optional.of(used));
  }

  /** {@code amount} divided by the successful operations; 0 without any. */
  double perOperation(double amount) {
    return completedCount() == 0 ? 0 : amount / completedCount();
  }
}
