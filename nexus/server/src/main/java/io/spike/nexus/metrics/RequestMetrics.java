package io.spike.nexus.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.spike.api.audit.AuditLine;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Request counts and latencies by operation and by tenant. Thread-safe. */
final class RequestMetrics {

  /** Further tenants share the label {@link #OTHER_TENANTS_LABEL}, because each series costs memory here and in Prometheus. */
  static final int MAX_TENANTS = 200;
  /** Cannot clash with a tenant name, which has no spaces. */
  static final String OTHER_TENANTS_LABEL = "all others";

  private static final String SYSTEM = "";
  private static final double NANOS_PER_SECOND = 1e9;
  /** Histogram buckets in seconds, from an in-memory read to the request timeout. */
  private static final double[] LATENCY_BUCKETS = {0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1,
      2.5, 5,
      10};

  private final Histogram durations;
  private final Counter byTenant;
  private final Set<String> labeledTenants = ConcurrentHashMap.newKeySet();

  RequestMetrics(PrometheusRegistry registry) {
    this.durations = Histogram.builder().name("spike_request_duration_seconds")
        .help("Request latency in seconds.")
        .labelNames("operation", "outcome").classicOnly().classicUpperBounds(LATENCY_BUCKETS).withoutExemplars()
        .register(registry);
    this.byTenant = Counter.builder().name("spike_tenant_requests")
        .help("Secret, cipher and transit requests per tenant.")
        .labelNames("tenant", "outcome").withoutExemplars().register(registry);
  }

  void record(AuditLine line) {
    String outcome = outcome(line.status());
    durations.labelValues(line.action(), outcome).observe(line.took().toNanos() / NANOS_PER_SECOND);
    if (!line.tenant().equals(SYSTEM) && (line.action().startsWith("secret ") || line.action().startsWith("cipher ")
        || line.action().startsWith("transit "))) {
      byTenant.labelValues(tenantLabel(line.tenant(), line.status()), outcome).inc();
    }
  }

  /**
   * A tenant gets its own label only after a successful request, so that requests for unknown tenants cannot use up the
   * labels.
   */
  private String tenantLabel(String tenant, int status) {
    if (labeledTenants.contains(tenant)) {
      return tenant;
    }
    return status < 400 && labeledTenants.size() < MAX_TENANTS && labeledTenants.add(tenant)
        ? tenant
        : OTHER_TENANTS_LABEL;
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
