package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import org.junit.jupiter.api.Test;

class TenantRatesTest {

  private static final long SECOND = 1_000_000_000;

  private final TenantRateLimiter rates = new TenantRateLimiter();

  private static Tenant tenant(int number, long max) {
    return new Tenant(number, 1, 1, 1, 1, 1, 1, 0, 0,
        new Tenant.Lifecycle(TenantSettings.of(TenantSetting.MAX_REQUESTS, max), 0, 0, 0, 0,
            Tenant.HeldKeyShares.NONE));
  }

  /** Sends a thousand requests within one second and returns how many are admitted. */
  private int countAdmitted(Tenant tenant, long from) {
    int admitted = 0;
    for (int i = 0; i < 1000; i++) {
      try {
        rates.acquire(tenant, from + i * SECOND / 1000);
        admitted++;
      } catch (Failure e) {
        assertThat(e.code()).isEqualTo(ErrorCode.TENANT_RATE_REACHED);
      }
    }
    return admitted;
  }

  @Test
  void rateLimitAppliesPerTenant() {
    assertThat(countAdmitted(tenant(1, 100), -SECOND)).as("a burst of one second's worth, then the steady rate")
        .isBetween(199, 200);
    assertThat(countAdmitted(tenant(1, 100), 0)).isBetween(99, 101);
    assertThat(countAdmitted(tenant(2, 0), 0)).as("not limited").isEqualTo(1000);
    assertThat(countAdmitted(tenant(3, 5000), 0)).isEqualTo(1000);
  }
}
