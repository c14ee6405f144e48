package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.nexus.secret.ExpirationScanner.Summary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Expired secrets, those due for renewal and the next expiration date, by tenant. Thread-safe. */
public record ExpiryMetrics(Supplier<List<Summary>> summaries) implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    List<Summary> all = summaries.get();
    GaugeSnapshot.Builder due = GaugeSnapshot.builder().name("spike_secrets_due")
        .help("Number of a tenant's secrets that have expired or are due for renewal. Reported by the leader.");
    all.stream().sorted(Comparator.comparingInt(Summary::dueCount).reversed()).limit(RequestMetrics.MAX_TENANTS)
        .forEach(summary -> due.dataPoint(point(summary.name(), summary.dueCount())));
    GaugeSnapshot.Builder expired = GaugeSnapshot.builder().name("spike_secrets_expired")
        .help("Number of a tenant's secrets whose expiration date has passed. Reported by the leader.");
    all.stream().filter(summary -> summary.expiredCount() > 0 || summary.nextExpiration() != null)
        .sorted(Comparator.comparingInt(Summary::expiredCount).reversed()).limit(RequestMetrics.MAX_TENANTS)
        .forEach(summary -> expired.dataPoint(point(summary.name(), summary.expiredCount())));
    GaugeSnapshot.Builder next = GaugeSnapshot.builder().name("spike_secret_next_expiration_time_seconds")
        .help("Earliest future expiration date among a tenant's secrets. Reported by the leader.");
    all.stream().filter(summary -> summary.nextExpiration() != null)
        .sorted(Comparator.comparing(ExpiryMetrics::nextExpiration))
        .limit(RequestMetrics.MAX_TENANTS)
        .forEach(summary -> next.dataPoint(point(summary.name(), (double) nextExpiration(summary).getEpochSecond())));
    return new MetricSnapshots(due.build(), expired.build(), next.build());
  }

  private static Instant nextExpiration(Summary summary) {
    return Objects.requireNonNull(summary.nextExpiration());
  }

  static GaugeDataPointSnapshot point(String tenantName, double value) {
    // Not a valid tenant name, so it cannot clash with one.
    String tenant = tenantName.isEmpty() ? "(system)" : tenantName;
    return GaugeDataPointSnapshot.builder().labels(Labels.of("tenant", tenant)).value(value).build();
  }
}
