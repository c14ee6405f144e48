package io.spike.sync;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits concurrent tasks in total and per tenant, so that no tenant starves the others. Tasks start in order of
 * arrival, within their tenant's share. Thread-safe.
 */
final class ConcurrencyLimit {

  private final Semaphore total;
  private final int perTenant;
  private final Map<String, Semaphore> tenantPermits = new ConcurrentHashMap<>();

  ConcurrencyLimit(int total, int perTenant) {
    this.total = new Semaphore(total, true);
    this.perTenant = perTenant;
  }

  <T> T run(String tenant, Supplier<T> task) throws InterruptedException {
    // The share comes first, so that one tenant's backlog cannot fill the common queue.
    Semaphore permits = tenantPermits.computeIfAbsent(tenant, _ -> new Semaphore(perTenant, true));
    permits.acquire();
    try {
      total.acquire();
      try {
        return task.get();
      } finally {
        total.release();
      }
    } finally {
      permits.release();
    }
  }
}
