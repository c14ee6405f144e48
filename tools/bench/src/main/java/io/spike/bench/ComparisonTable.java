package io.spike.bench;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Formats the results of {@code bench.sh vault}: one row per workload, one column per cluster. */
final class ComparisonTable {

  private static final String CELL = "%22s";

  private final Report report;
  private final List<String> clusters;
  private final int nodes;
  private final int concurrency;

  ComparisonTable(Report report, List<String> clusters, int nodes, int concurrency) {
    this.nodes = nodes;
    this.concurrency = concurrency;
    this.report = report;
    this.clusters = List.copyOf(clusters);
  }

  String text() {
    return String.join(System.lineSeparator(),
        (nodes == 1 ? "One node" : nodes + " nodes") + " each, warm" + System.lineSeparator(),
        section("Requests per second", "%.0f", Round::rate, true),
        section("p99 latency, ms", "%.1f", round -> round.latencyMillis(99), false),
        section("Server CPU per request, ms", "%.2f",
            round -> perRequest(round, used -> used.serverCpuTime().toMillis()),
            false),
        section("Client CPU per request, ms", "%.2f",
            round -> perRequest(round, used -> used.clientCpuTime().toMillis()),
            false),
        section("Disk writes per request, kB", "%.1f",
            round -> perRequest(round, used -> used.diskBytesWritten() / 1e3),
            false));
  }

  /** NaN if the system does not report the amount. */
  private static double perRequest(Round round, ToDoubleFunction<ResourceUsage> amount) {
    return round.usage().map(amount::applyAsDouble).filter(used -> used >= 0).map(round::perOperation)
        .orElse(Double.NaN);
  }

  private String section(String title, String numberFormat, ToDoubleFunction<Round> measure, boolean withRatio) {
    boolean showsRatio = withRatio && clusters.contains(VaultKvCluster.NAME);
    StringBuilder text = new StringBuilder(String.format("%-32s", title));
    clusters.forEach(name -> text.append(CELL.formatted(name)));
    text.append(showsRatio ? CELL.formatted("SPIKE / Vault") : "").append(System.lineSeparator());
    for (KvWorkload workload : KvWorkload.values()) {
      text.append(" %-31s".formatted(workload.title(concurrency)));
      clusters.forEach(name -> text.append(cell(figure(workload, name, measure), numberFormat)));
      if (showsRatio) {
        Optional<Measurement> ratio = figure(workload, SpikeKvCluster.NAME, measure)
            .flatMap(ours -> figure(workload, VaultKvCluster.NAME, measure).map(ours::dividedBy));
        text.append(cell(ratio, "%.2f"));
      }
      text.append(System.lineSeparator());
    }
    return text.toString();
  }

  private Optional<Measurement> figure(KvWorkload workload, String cluster, ToDoubleFunction<Round> measure) {
    return report.series(workload.reportKey(cluster, nodes))
        .map(series -> Measurement.of(series, measure)).filter(figure -> !Double.isNaN(figure.value()));
  }

  private static String cell(Optional<Measurement> figure, String numberFormat) {
    return CELL.formatted(figure.map(result -> String.format(Locale.ROOT,
        result.rounds().size() > 1 ? numberFormat + " (" + numberFormat + "-" + numberFormat + ")" : numberFormat,
        result.value(), result.lowest(),
        result.highest())).orElse("-"));
  }
}
