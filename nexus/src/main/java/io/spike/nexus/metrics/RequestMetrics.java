package io.spike.nexus.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.spike.api.AuditLine;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts answers and how long they took, by operation, and by tenant. Thread-safe. */
final class RequestMetrics {

  /** More tenants than this share the label {@link #OTHERS}: a series costs memory here and in Prometheus. */
  static final int MAX_TENANTS = 200;
  /** No tenant has this name: a name has no space. */
  static final String OTHERS = "all others";

  private static final String SYSTEM = "";
  private static final double NANOS_PER_SECOND = 1e9;
  /** Seconds: from a read out of memory to the longest that a request may take. */
  private static final double[] BOUNDS = {0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5,
      10};

  private final Histogram durations;
  private final Counter byTenant;
  private final Set<String> tenants = ConcurrentHashMap.newKeySet();

  /** Counts in {@code registry}. */
  RequestMetrics(PrometheusRegistry registry) {
    this.durations = Histogram.builder().name("spike_request_duration_seconds")
        .help("Time from a request to its answer.")
        .labelNames("operation", "outcome").classicOnly().classicUpperBounds(BOUNDS).withoutExemplars()
        .register(registry);
    this.byTenant = Counter.builder().name("spike_tenant_requests")
        .help("Answers about the secrets of a tenant, and of its cipher.")
        .labelNames("tenant", "outcome").withoutExemplars().register(registry);
  }

  /** Counts one answer. */
  void answered(AuditLine line) {
    String outcome = outcome(line.status());
    durations.labelValues(line.action(), outcome).observe(line.took().toNanos() / NANOS_PER_SECOND);
    if (!line.tenant().equals(SYSTEM) && (line.action().startsWith("secret ") || line.action().startsWith("cipher "))) {
      byTenant.labelValues(label(line.tenant(), line.status()), outcome).inc();
    }
  }

  /** A tenant is named from its first success on: whoever asks for what is not there must not be able to use the names up. */
  private String label(String tenant, int status) {
    if (tenants.contains(tenant)) {
      return tenant;
    }
    return status < 400 && tenants.size() < MAX_TENANTS && tenants.add(tenant) ? tenant : OTHERS;
  }

  private static String outcome(int status) {
    return switch (status) {
      case 401, 403 -> "denied";
      case 404 -> "not found";
      case 429 -> "limited";
      case 503 -> "unavailable";
      default -> status < 400 ? "ok" : status < 500 ? "refused" : "failed";
    };
  }
}
