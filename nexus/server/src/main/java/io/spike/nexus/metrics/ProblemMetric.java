package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.api.ClusterProblem;
import io.spike.api.cluster.ProblemCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The cluster's list of problems. Absent ones have a series too, and no label depends on a problem's details. Thread-safe. */
record ProblemMetric(Supplier<List<ClusterProblem>> problems, Set<ProblemCode> accepted) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    List<String> present = problems.get().stream().map(ClusterProblem::code).toList();
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name("spike_problem")
        .help("1 while the cluster has this problem, as this node sees it. 'spike status' shows the details.");
    // No server can check a client's certificate, so a 0 would be a false all-clear.
    for (ProblemCode code : EnumSet.complementOf(EnumSet.of(ProblemCode.CLIENT_CERTIFICATE_EXPIRING))) {
      gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
          .labels(Labels.of("code", code.wire(), "severity", code.severity().wire(), "accepted",
              Boolean.toString(accepted.contains(code))))
          .value(present.contains(code.wire()) ? 1 : 0).build());
    }
    return new MetricSnapshots(gauge.build());
  }
}
