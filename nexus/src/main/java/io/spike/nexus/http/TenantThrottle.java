package io.spike.nexus.http;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.tenant.Tenant;
import java.util.concurrent.Callable;

/** Keeps tenants from crowding each other out, with their rate limits and a fair queue. Thread-safe. */
final class TenantThrottle implements Call.TenantRateLimit {

  private final TenantRateLimiter rates = new TenantRateLimiter();
  private final FairQueue queue = new FairQueue(AdmissionControl.MAX_REQUESTS, System::nanoTime);

  @Override
  public void acquire(Tenant tenant) throws Failure {
    rates.acquire(tenant, System.nanoTime());
  }

  /** Runs {@code handler}, after waiting in the queue if the call is routine work. */
  HttpResponse run(Call call, Callable<HttpResponse> handler) throws Exception {
    if (!call.permissions().access().operation().usesFairQueue()) {
      return handler.call();
    }
    try (FairQueue.Ticket ticket = queue.enqueue(call.permissions().access().tenant())) {
      ticket.await(call.deadline());
      return handler.call();
    }
  }
}
