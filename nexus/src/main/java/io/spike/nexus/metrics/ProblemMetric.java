package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.api.ClusterProblem;
import io.spike.api.ProblemCode;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The cluster's list of problems. Every code has a series, and no label depends on a problem's details. Thread-safe. */
record ProblemMetric(Supplier<List<ClusterProblem>> problems, Set<ProblemCode> accepted) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    List<String> present = problems.get().stream().map(ClusterProblem::code).toList();
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name("spike_problem")
        .help("1 while the cluster has this problem, as this node sees it. 'spike status' shows the details.");
    for (ProblemCode code : ProblemCode.values()) {
      gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
          .labels(Labels.of("code", code.wire(), "severity", code.severity().wire(), "accepted",
              Boolean.toString(accepted.contains(code))))
          .value(present.contains(code.wire()) ? 1 : 0).build());
    }
    return new MetricSnapshots(gauge.build());
  }
}
