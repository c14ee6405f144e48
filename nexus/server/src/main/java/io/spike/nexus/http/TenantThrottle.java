package io.spike.nexus.http;

import io.spike.identity.Role;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.tenant.Tenant;
import java.util.concurrent.Callable;

/** Keeps tenants from crowding each other out, with their rate limits and a fair queue. Thread-safe. */
final class TenantThrottle {

  private final TenantRateLimiter rates = new TenantRateLimiter();
  /** Separate, so that the callers who are to lose access cannot use up the requests that would take it away. */
  private final TenantRateLimiter pilotRevocations = new TenantRateLimiter();
  private final TenantRateLimiter superuserRevocations = new TenantRateLimiter();
  private final FairQueue queue = new FairQueue(AdmissionControl.MAX_REQUESTS, System::nanoTime);

  void acquire(Tenant tenant, Access access) throws Failure {
    limiterFor(access).acquire(tenant, System.nanoTime());
  }

  private TenantRateLimiter limiterFor(Access access) {
    if (!access.operation().isNeededToRevoke() && access.operation() != Operation.LOGIN) {
      return rates;
    }
    if (access.principal().scope().filter(scope -> !scope.auditor() && !scope.isNested()).isPresent()) {
      return pilotRevocations;
    }
    return access.principal().has(Role.SUPERUSER) ? superuserRevocations : rates;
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
