package io.spike.sync;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * The metrics of the controller that syncs secrets to Kubernetes. Labels name namespaces and tenants, never secrets.
 */
final class SyncMetrics {

  private final PrometheusRegistry registry = new PrometheusRegistry();

  final Gauge leader = gauge("leader", "1 if this replica holds the Lease.");
  final Gauge secrets = gauge("secrets", "Secrets that the controller owns.", "namespace");
  final Gauge failing = gauge("failing_secrets", "Secrets whose last reconciliation failed.", "namespace", "reason");
  final Gauge lastSearch = gauge("last_search_timestamp_seconds",
      "Time of the last successful search, in Unix seconds; 0 before the first.",
      "tenant");
  final Counter valueReads = counter("value_reads_total", "Reads of secret values from SPIKE.");
  final Counter writes = counter("writes_total", "Secrets created, updated and deleted.", "operation");
  final Counter restarts = counter("restarts_total", "Rollout restarts of workloads.");

  SyncMetrics(Supplier<Instant> svidExpiry) {
    GaugeWithCallback.builder().name("spike_svid_expiry_seconds")
        .help("Expiry time of this process's SVID, in Unix seconds.")
        .callback(gauge -> gauge.call((double) svidExpiry.get().getEpochSecond()))
        .register(registry);
  }

  private Gauge gauge(String name, String help, String... labels) {
    return Gauge.builder().name("spike_sync_" + name).help(help).labelNames(labels).withoutExemplars()
        .register(registry);
  }

  private Counter counter(String name, String help, String... labels) {
    return Counter.builder().name("spike_sync_" + name).help(help).labelNames(labels).withoutExemplars()
        .register(registry);
  }

  void clearLeaderState() {
    leader.set(0);
    secrets.clear();
    failing.clear();
    lastSearch.clear();
  }

  byte[] scrape() throws IOException {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(text, registry.scrape());
    return text.toByteArray();
  }
}
