package io.spike.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The results of one benchmark run: throughput and latency of the cluster and of the baselines that it is compared
 * with.
 *
 * @param operation a description of the workload
 * @param cluster a description of the cluster
 * @param valueBytes size of a value
 * @param requestedRate target operations per second, see {@link LoadGenerator#runAtFixedRate}; 0 for a closed loop
 * @param series one per concurrency level; empty if only baselines were measured
 * @param baselines baselines on the same machine, in the order measured
 */
record Report(String operation, String cluster, int valueBytes, double requestedRate, List<Series> series,
    List<Series> baselines) {

  private static final String ROW = "%9s %8s %15s %9s %9s %9s %9s %9s %7s %11s %10s %8s %8s%n";
  private static final double BYTES_PER_KIB = 1024;
  private static final double BYTES_PER_MIB = 1024 * 1024;

  Report {
    series = List.copyOf(series);
    baselines = List.copyOf(baselines);
  }

  /** The count per error message over all rounds, including baselines. */
  Map<String, Long> errors() {
    Map<String, Long> all = new TreeMap<>();
    allSeries().forEach(oneSeries -> oneSeries.errors().forEach((text, count) -> all.merge(text, count, Long::sum)));
    return all;
  }

  /** The ratio of our median rate to a baseline's, for each series at the baseline's concurrency. */
  List<Double> throughputRatios(Series baseline) {
    return series.stream().filter(oneSeries -> oneSeries.inFlight() == baseline.inFlight())
        .map(oneSeries -> oneSeries.median().rate() / baseline.median().rate()).toList();
  }

  /** A human-readable table. */
  String table() {
    StringBuilder out = new StringBuilder();
    if (!series.isEmpty()) {
      out.append(
          String.format(Locale.ROOT, "%s, over mTLS HTTP, cluster %s%n%n", operation, cluster));
      out.append(formatHeader());
      series.forEach(oneSeries -> out.append(formatRow(oneSeries)));
      out.append(System.lineSeparator());
    }
    baselines.forEach(baseline -> out.append(formatBaseline(baseline)));
    errors().forEach((text, count) -> out.append(String.format(Locale.ROOT, "error, %d times: %s%n", count, text)));
    return out.toString();
  }

  private static String formatHeader() {
    return String.format(Locale.ROOT, ROW, "in flight", "ops/s", "range", "p50 ms", "p90 ms", "p99 ms",
        "p99.9 ms", "max ms", "errors", "server ms", "client ms", "KiB/op", "MiB");
  }

  private static String formatRow(Series oneSeries) {
    Round round = oneSeries.median();
    return String.format(Locale.ROOT, ROW, round.inFlight(), formatRate(round.rate()),
        formatRate(oneSeries.lowestRate()) + " - " + formatRate(oneSeries.highestRate()), formatLatency(round, 50),
        formatLatency(round, 90), formatLatency(round, 99),
        formatLatency(round, 99.9), formatLatency(round, 100), oneSeries.failedCount(),
        round.usage().map(used -> formatPerOperation(round, used.serverCpuTime().toMillis())).orElse("-"),
        round.usage().map(used -> formatPerOperation(round, used.clientCpuTime().toMillis())).orElse("-"),
        round.usage().filter(used -> used.diskBytesWritten() >= 0)
            .map(used -> formatPerOperation(round, used.diskBytesWritten() / BYTES_PER_KIB))
            .orElse("-"),
        round.usage().map(used -> formatRate(used.residentBytes() / BYTES_PER_MIB)).orElse("-"));
  }

  private String formatBaseline(Series baseline) {
    Round round = baseline.median();
    StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%s, %d in flight: %.0f/s",
        baseline.title(), baseline.inFlight(), round.rate()));
    if (baseline.rounds().size() > 1)
      text.append(String.format(Locale.ROOT, " (%s - %s)", formatRate(baseline.lowestRate()),
          formatRate(baseline.highestRate())));
    text.append(
        String.format(Locale.ROOT, ", p50 %s ms, p99 %s ms", formatLatency(round, 50), formatLatency(round, 99)));
    round.usage().ifPresent(used -> text.append(String.format(Locale.ROOT,
        ", CPU per operation: server %s ms, client %s ms", formatPerOperation(round, used.serverCpuTime().toMillis()),
        formatPerOperation(round, used.clientCpuTime().toMillis()))));
    round.usage().filter(used -> used.diskBytesWritten() >= 0).ifPresent(used -> text.append(
        String.format(Locale.ROOT, ", %s KiB to disk",
            formatPerOperation(round, used.diskBytesWritten() / BYTES_PER_KIB))));
    if (!baseline.key().equals(ScenarioCommand.DISK_REPORT_KEY))
      throughputRatios(baseline)
          .forEach(ratio -> text.append(String.format(Locale.ROOT, "; SPIKE's rate is %.2f times that", ratio)));
    return text.append(System.lineSeparator()).toString();
  }

  private static String formatRate(double rate) {
    return String.format(Locale.ROOT, "%.0f", rate);
  }

  private static String formatPerOperation(Round round, double amount) {
    return String.format(Locale.ROOT, "%.3f", round.perOperation(amount));
  }

  private static String formatLatency(Round round, double percentile) {
    return String.format(Locale.ROOT, "%.2f", round.latencyMillis(percentile));
  }

  Optional<Series> series(String key) {
    return allSeries().stream().filter(oneSeries -> oneSeries.key().equals(key)).findFirst();
  }

  /** All series, in table order. */
  List<Series> allSeries() {
    List<Series> all = new ArrayList<>(series);
    all.addAll(baselines);
    return all;
  }
}
