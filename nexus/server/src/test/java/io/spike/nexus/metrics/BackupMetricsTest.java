package io.spike.nexus.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.spike.api.ContinuousBackupStatus;
import io.spike.nexus.backupservice.BackupHealth;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupMetricsTest {

  /** alerts.yml depends on these metrics. */
  @Test
  void gaugesShowBackupHealth() {
    BackupHealth health = new BackupHealth(Optional.of(Instant.ofEpochSecond(7)), 2, 1, true, 0);
    assertThat(new BackupMetrics(() -> Optional.of(health)).collect())
        .map(BackupMetricsTest::describe)
        .containsExactlyInAnyOrder("spike_backup_proven_time_seconds 7.0", "spike_backup_missing 2.0",
            "spike_backup_concurrent_histories 1.0", "spike_backup_successor 1.0", "spike_backup_warnings 0.0");
    assertThat(new BackupMetrics(Optional::empty).collect()).isEmpty();
  }

  @Test
  void gaugesShowWhatIsNotSafe() {
    ContinuousBackupStatus status = new ContinuousBackupStatus(null, 1500, true, null);
    assertThat(new ContinuousBackupMetrics(() -> Optional.of(status)).collect())
        .map(BackupMetricsTest::describe)
        .containsExactlyInAnyOrder("spike_backup_unsafe_age_seconds 1.5", "spike_backup_unsafe_key_in_use 1.0");
  }

  private static String describe(MetricSnapshot gauge) {
    return gauge.getMetadata().getPrometheusName() + " "
        + ((GaugeSnapshot) gauge).getDataPoints().getFirst().getValue();
  }
}
