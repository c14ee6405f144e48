package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.nexus.backupservice.BackupHealth;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The state of scheduled backups, for alerts. Thread-safe. */
record BackupMetrics(Supplier<Optional<BackupHealth>> health) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    return health.get().map(BackupMetrics::gauges).orElseGet(MetricSnapshots::of);
  }

  private static MetricSnapshots gauges(BackupHealth backups) {
    return new MetricSnapshots(StateMetrics.gauge("spike_backup_proven_time_seconds",
        "Creation time of the latest backup verified by a test restore, in Unix seconds; 0 if there is none.",
        backups.lastVerified().map(Instant::getEpochSecond).orElse(0L)),
        StateMetrics.gauge("spike_backup_missing",
            "Verified backups that disappeared before retention would have deleted them.", backups.missingBackups()),
        StateMetrics.gauge("spike_backup_concurrent_histories",
            "Other copies of the cluster that have written to the backup target since this one began.",
            backups.concurrentHistories()),
        StateMetrics.gauge("spike_backup_successor",
            "1 if a cluster that was restored later has written to the backup target.",
            backups.hasSuccessor() ? 1 : 0),
        StateMetrics.gauge("spike_backup_warnings",
            "Failures to test the previous chain or to remove old objects, on the node that took the newest backup.",
            backups.warnings()));
  }
}
