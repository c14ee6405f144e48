package io.spike.nexus.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.spike.api.audit.AuditLine;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestMetricsTest {

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final RequestMetrics requests = new RequestMetrics(registry);

  private void get(String path, int status) {
    requests.record(new AuditLine("nexus-1", "id", Instant.EPOCH, Duration.ofMillis(2), "spiffe://t/w", "127.0.0.1",
        "secret get", "/v1/store/secrets", path, TenantPath.parse(path).tenant(), status, "", "", ""));
  }

  private double count(String tenant, String outcome) {
    return byTenant().stream()
        .filter(
            point -> tenant.equals(point.getLabels().get("tenant")) && outcome.equals(point.getLabels().get("outcome")))
        .mapToDouble(CounterDataPointSnapshot::getValue).sum();
  }

  private List<CounterDataPointSnapshot> byTenant() {
    return registry.scrape().stream().filter(CounterSnapshot.class::isInstance).map(CounterSnapshot.class::cast)
        .flatMap(counter -> counter.getDataPoints().stream()).toList();
  }

  @Test
  void tenantGetsOwnMetricLabelOnlyAfterFirstSuccessfulRequest() {
    get("tenants/made-up/a", 404);
    get("tenants/acme/a", 403);
    get("tenants/acme/a", 200);
    get("tenants/acme/a", 403);
    get("app/db", 200);

    assertThat(count("acme", "ok")).isEqualTo(1);
    assertThat(count("acme", "denied")).isEqualTo(1);
    assertThat(count(RequestMetrics.OTHER_TENANTS_LABEL, "denied")).isEqualTo(1);
    assertThat(count(RequestMetrics.OTHER_TENANTS_LABEL, "not found")).isEqualTo(1);
    assertThat(byTenant()).extracting(point -> point.getLabels().get("tenant")).doesNotContain("made-up", "");
  }

  @Test
  void tenantsBeyondCardinalityLimitShareOneMetricLabel() {
    for (int i = 0; i < RequestMetrics.MAX_TENANTS + 50; i++) {
      get("tenants/t" + i + "/a", 200);
    }

    assertThat(byTenant()).hasSize(RequestMetrics.MAX_TENANTS + 1);
    assertThat(count(RequestMetrics.OTHER_TENANTS_LABEL, "ok")).isEqualTo(50);
  }
}
