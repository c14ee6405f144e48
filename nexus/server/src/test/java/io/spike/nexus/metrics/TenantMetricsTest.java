package io.spike.nexus.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Usage;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantMetricsTest {

  private static final int MANY = RequestMetrics.MAX_TENANTS + 50;

  private static Tenant tenant(int number, TenantSetting limit, long max) {
    return new Tenant(number, 1, 1, 1, 1, 1, 1, 0, 0,
        new Tenant.Lifecycle(TenantSettings.of(limit, max), 0, 0, 0, 0, Tenant.HeldKeyShares.NONE));
  }

  private static List<GaugeDataPointSnapshot> points(TenantMetrics metrics, String name) {
    return metrics.collect().stream().filter(gauge -> gauge.getMetadata().getPrometheusName().equals(name))
        .flatMap(gauge -> ((GaugeSnapshot) gauge).getDataPoints().stream()).toList();
  }

  @Test
  void tenantsNearestToLimitAreReported() {
    List<Tenant> tenants = IntStream.rangeClosed(1, MANY)
        .mapToObj(i -> tenant(i, i == MANY ? TenantSetting.MAX_SECRETS : TenantSetting.MAX_BYTES, 1000)).toList();
    TenantMetrics metrics = new TenantMetrics(() -> tenants, number -> new Usage(number, number, number, 0),
        number -> number == 1 ? 9000 : number,
        number -> Optional.of("t" + number));

    assertThat(points(metrics, "spike_tenant_bytes")).hasSize(RequestMetrics.MAX_TENANTS)
        .extracting(point -> point.getLabels().get("tenant")).contains("t" + MANY, "t51").doesNotContain("t50");
    assertThat(points(metrics, "spike_tenant_stored_bytes")).hasSize(RequestMetrics.MAX_TENANTS + 1)
        .extracting(point -> point.getLabels().get("tenant")).contains("t1", "t51");
    assertThat(points(metrics, "spike_tenant_limit_secrets")).singleElement()
        .returns("t" + MANY, point -> point.getLabels().get("tenant")).returns(1000.0, point -> point.getValue());
  }

  @ParameterizedTest
  @CsvSource({"MAX_SECRETS, 0.1", "MAX_VERSIONS, 0.2", "MAX_BYTES, 0.3", "MAX_POLICIES, 0.4", "MAX_STORED_BYTES, 0.5",
      "MAX_REQUESTS, 0.0"})
  void quotaUsageRatioIsReportedForEveryStorageLimit(TenantSetting limit, double share) {
    TenantMetrics metrics = new TenantMetrics(() -> List.of(tenant(1, limit, 10)), _ -> new Usage(1, 2, 3, 4), _ -> 5,
        _ -> Optional.of("t"));
    assertThat(points(metrics, "spike_tenant_limit_used_ratio")).singleElement()
        .returns(share, GaugeDataPointSnapshot::getValue);
  }

  @Test
  void sealedNodeReportsNoTenants() {
    TenantMetrics metrics = new TenantMetrics(() -> List.of(tenant(1, TenantSetting.MAX_BYTES, 1)), _ -> Usage.NONE,
        _ -> 0,
        _ -> {
          throw new SealedException("sealed");
        });
    assertThat(points(metrics, "spike_tenant_bytes")).isEmpty();
  }
}
