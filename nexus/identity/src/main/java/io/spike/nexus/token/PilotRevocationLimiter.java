package io.spike.nexus.token;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how often a tenant's pilots revoke the tokens of a SPIFFE ID through this node. They can name any number of
 * IDs, and the system tenant stores the cutoffs, also for a tenant that has no limit on its stored bytes. Thread-safe.
 */
final class PilotRevocationLimiter {

  static final int MAX_PER_DAY = 1000;

  private final InstantSource clock;
  private final Map<Integer, Integer> countByTenant = new HashMap<>();
  private Instant dayStart = Instant.EPOCH;

  PilotRevocationLimiter(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void acquire(int tenant) throws Failure {
    Instant now = clock.instant();
    if (Duration.between(dayStart, now).abs().toDays() > 0) {
      dayStart = now;
      countByTenant.clear();
    }
    int count = countByTenant.getOrDefault(tenant, 0);
    if (count >= MAX_PER_DAY) {
      throw Failure.of(ErrorCode.TENANT_RATE_REACHED, "a tenant's pilots can revoke the tokens of " + MAX_PER_DAY
          + " SPIFFE IDs per day on each node; retry later, or have a superuser revoke them");
    }
    countByTenant.put(tenant, count + 1);
  }
}
