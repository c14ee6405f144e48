package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Enforces per-tenant request rate limits on this node. Allows a burst of one second's worth, so that uneven traffic
 * within the limit is not rejected. Thread-safe.
 */
final class TenantRateLimiter {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** Each tenant's theoretical next arrival time, in {@link System#nanoTime}. */
  private final Map<Integer, Long> nextArrivalByTenant = new ConcurrentHashMap<>();

  /** Admits or rejects one request; {@code now} is a {@link System#nanoTime} value. */
  void acquire(Tenant tenant, long now) throws Failure {
    long maxRate = tenant.settings().get(TenantSetting.MAX_REQUESTS);
    if (maxRate == 0) {
      return;
    }
    long interval = Math.max(1, SECOND / maxRate);
    boolean[] admitted = new boolean[1];
    nextArrivalByTenant.compute(tenant.number(), (_, before) -> {
      long due = before == null || before - now < 0 ? now : before;
      admitted[0] = due - now < SECOND;
      return admitted[0] ? due + interval : due;
    });
    if (!admitted[0]) {
      throw Failure.of(ErrorCode.TENANT_RATE_REACHED,
          "rate limit exceeded: this tenant is limited to " + maxRate
              + " requests per second on each node; retry later");
    }
  }
}
