package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.ExpirationScanner.Summary;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Expired secrets and the next expiration date, by tenant. A periodic task finds them, so that a scrape stays fast. Thread-safe. */
public final class ExpiryMetrics implements MultiCollector {

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  /** So that a new leader takes over soon. */
  private static final Duration STANDBY_POLL_INTERVAL = Duration.ofSeconds(5);
  /** Keeps the task below this fraction of a processor, however many secrets there are. */
  private static final int PAUSE_FACTOR = 100;

  private final ExpirationScanner expirations;
  private final RunCondition reportingCondition;
  private volatile List<Summary> summaries = List.of();

  /** @param reportingCondition whether this node reports the metrics */
  public ExpiryMetrics(ExpirationScanner expirations, RunCondition reportingCondition) {
    this.expirations = expirations;
    this.reportingCondition = reportingCondition;
  }

  public PeriodicTask task() {
    return PeriodicTask.of("expiry-metrics", STANDBY_POLL_INTERVAL, () -> {
      long start = System.nanoTime();
      refresh();
      return INTERVAL.plusNanos(PAUSE_FACTOR * (System.nanoTime() - start));
    }).onlyWhen(reportingCondition).onPlatformThread();
  }

  public void refresh() {
    summaries = expirations.scan();
  }

  @Override
  public MetricSnapshots collect() {
    List<Summary> all = reportingCondition.isMet() ? summaries : List.of();
    GaugeSnapshot.Builder expired = GaugeSnapshot.builder().name("spike_secrets_expired")
        .help("Number of a tenant's secrets whose expiration date has passed. Reported by the leader.");
    all.stream().sorted(Comparator.comparingInt(Summary::expiredCount).reversed()).limit(RequestMetrics.MAX_TENANTS)
        .forEach(summary -> expired.dataPoint(point(summary.tenant(), summary.expiredCount())));
    GaugeSnapshot.Builder next = GaugeSnapshot.builder().name("spike_secret_next_expiration_time_seconds")
        .help("Earliest future expiration date among a tenant's secrets. Reported by the leader.");
    all.stream().filter(summary -> summary.nextExpiration() != null)
        .sorted(Comparator.comparing(ExpiryMetrics::nextExpiration))
        .limit(RequestMetrics.MAX_TENANTS)
        .forEach(summary -> next.dataPoint(point(summary.tenant(), (double) nextExpiration(summary).getEpochSecond())));
    return new MetricSnapshots(expired.build(), next.build());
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
