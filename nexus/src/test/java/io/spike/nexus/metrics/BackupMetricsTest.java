package io.spike.nexus.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupMetricsTest {

  /** alerts.yml depends on this metric. */
  @Test
  void gaugeIsTimeOfNewestVerifiedBackup() {
    assertThat(new BackupMetrics(() -> Optional.of(Instant.ofEpochSecond(7))).collect()).singleElement()
        .isInstanceOfSatisfying(GaugeSnapshot.class, gauge -> {
          assertThat(gauge.getMetadata().getPrometheusName()).isEqualTo("spike_backup_proven_time_seconds");
          assertThat(gauge.getDataPoints()).singleElement().returns(7.0, point -> point.getValue());
        });
  }
}
