package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.storage.StorageMonitor;
import io.spike.store.log.LogStore;
import io.spike.store.segment.StorageState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The audit log's storage and the disk reserve. */
public record StorageMetrics(NodeState node, LogStore log, DiskReserve reserve, StorageMonitor monitor)
    implements
      MultiCollector {

  @Override
  public MetricSnapshots collect() {
    List<MetricSnapshot> all = new ArrayList<>();
    all.add(StateMetrics.gauge("spike_disk_reserve_bytes", "Free space that this node keeps for recovery.",
        (double) reserve.bytes()));
    all.add(StateMetrics.gauge("spike_disk_refusing_requests",
        "1 while reads and writes are refused because no quorum has disk space beyond its reserve.",
        node.diskFullFailure().isPresent() ? 1 : 0));
    DiskSpace space = node.quorumDiskSpace();
    all.add(GaugeSnapshot.builder().name("spike_disk_refusing_writes")
        .help("1 while the writes of these tenants are refused because a quorum is short of disk space.")
        .dataPoint(point("tenants", "fastest_growing", space.hasReached(DiskSpace.Level.LOW) ? 1 : 0))
        .dataPoint(point("tenants", "all", space.hasReached(DiskSpace.Level.READ_ONLY) ? 1 : 0)).build());
    long secondsLeft = node.status().secondsUntilDiskFull();
    all.add(StateMetrics.gauge("spike_disk_remaining_seconds", "Forecast time until only the reserve is free.",
        secondsLeft < 0 ? Double.POSITIVE_INFINITY : (double) secondsLeft));
    GaugeSnapshot.Builder problems = GaugeSnapshot.builder().name("spike_audit_storage_problem")
        .help("1 while this node has this problem with the audit size limit or archive.");
    for (StorageMonitor.Problem problem : StorageMonitor.Problem.values()) {
      problems.dataPoint(point("problem", problem.name().toLowerCase(Locale.ROOT),
          monitor.problems().containsKey(problem) ? 1 : 0));
    }
    all.add(problems.build());
    try {
      StorageState storage = log.storage();
      all.add(StateMetrics.gauge("spike_audit_size_limit_bytes", "The limit on local audit segments; 0 for none.",
          (double) storage.sizeLimit()));
      all.add(GaugeSnapshot.builder().name("spike_audit_storage_bytes").help("Size of the compacted audit log.")
          .dataPoint(point("kind", "local", storage.localBytes()))
          .dataPoint(point("kind", "archived", storage.archivedBytes()))
          .dataPoint(point("kind", "tiles", storage.tileBytes()))
          .dataPoint(point("kind", "summary", storage.summaryBytes())).build());
    } catch (IllegalStateException _) {
      // The store's files are being replaced by those of another node.
    }
    return new MetricSnapshots(all);
  }

  private static GaugeSnapshot.GaugeDataPointSnapshot point(String label, String name, long value) {
    return GaugeSnapshot.GaugeDataPointSnapshot.builder().labels(Labels.of(label, name)).value((double) value).build();
  }
}
