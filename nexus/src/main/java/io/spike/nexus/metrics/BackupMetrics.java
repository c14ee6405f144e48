package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The age of the newest verified backup, for alerts. Thread-safe. */
record BackupMetrics(Supplier<Optional<Instant>> lastVerified) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    return new MetricSnapshots(StateMetrics.gauge("spike_backup_proven_time_seconds",
        "Creation time of the latest backup verified by a test restore, in Unix seconds; 0 if there is none.",
        lastVerified.get().map(Instant::getEpochSecond).orElse(0L)));
  }
}
