package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.api.ContinuousBackupStatus;
import java.util.Optional;
import java.util.function.Supplier;

/** What continuous backup does not have yet. Thread-safe. */
record ContinuousBackupMetrics(Supplier<Optional<ContinuousBackupStatus>> status) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    return status.get().map(now -> new MetricSnapshots(
        StateMetrics.gauge("spike_backup_unsafe_age_seconds",
            "Age of the oldest change that cannot be restored from the backup target; 0 if there is none.",
            now.unsafeAgeMillis() / 1000.0),
        StateMetrics.gauge("spike_backup_unsafe_key_in_use",
            "1 while this node has used a key or pending password that cannot be restored from the backup target.",
            now.unsafeKeyInUse() ? 1 : 0)))
        .orElseGet(MetricSnapshots::of);
  }
}
