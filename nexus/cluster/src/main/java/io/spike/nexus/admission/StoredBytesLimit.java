package io.spike.nexus.admission;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogStore;
import io.spike.store.log.UsageLimits;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Enforces tenants' limits on stored bytes, with a bounded margin for logins, rotations and revocations. Thread-safe. */
final class StoredBytesLimit {

  private static final long MIN_MARGIN_BYTES = 1 << 20;
  private static final String RAISE = "have a superuser run 'spike tenant update NAME --limit stored-bytes=N'";

  /** What was written through this node since a tenant last had room under this limit. */
  private record Excess(long limit, Map<Account, Long> bytes) {}

  private final LogStore log;
  private final Map<Integer, Excess> excessByTenant = new ConcurrentHashMap<>();
  private final RecentWrites lastDay = new RecentWrites(Duration.ofDays(1));

  StoredBytesLimit(LogStore log) {
    this.log = log;
  }

  /** A tenant's limit; 0 for none. */
  long of(int tenant) {
    Tenant record = log.state().tenants().get(tenant);
    return record == null ? 0 : record.settings().get(TenantSetting.MAX_STORED_BYTES);
  }

  /** As {@link DiskShares#admit}. */
  Runnable admit(int target, Account account, long bytes, long pendingBytes) throws Failure {
    long limit = of(account.tenant());
    if (limit != 0 && target != account.tenant()) {
      return admitToSystemTenant(account, limit, bytes);
    }
    long stored = log.storedBytes(target);
    if (limit == 0 || stored + pendingBytes <= limit) {
      return () -> excessByTenant.remove(target);
    }
    if (account.purpose() == Purpose.DATA || account.purpose() == Purpose.CONFIGURATION) {
      throw refusal(limit, stored, "this write needs about " + bytes + " more");
    }
    // Not a fixed ceiling: an operator may set a limit far below the usage, and revocations must still work.
    Excess excess = excessByTenant.compute(target,
        (_, old) -> old != null && old.limit == limit ? old : new Excess(limit, new ConcurrentHashMap<>()));
    if (Math.min(stored - limit, excess.bytes.getOrDefault(account, 0L)) >= margin(account.purpose(), limit)) {
      throw refusal(limit, stored, "the margin for " + account.purpose().plural + " is used up");
    }
    return () -> excess.bytes.merge(account, bytes, Long::sum);
  }

  boolean isWithinMargin(int tenant) {
    long limit = of(tenant);
    return limit == 0 || log.storedBytes(tenant) - limit < margin(Purpose.REVOCATION, limit);
  }

  private static long margin(Purpose purpose, long limit) {
    return purpose == Purpose.ROTATION || purpose == Purpose.REVOKING_ROTATION
        ? UsageLimits.rotationHeadroom(TenantSetting.MAX_STORED_BYTES, limit)
        : Math.max(MIN_MARGIN_BYTES, limit / 10);
  }

  /** No count can attribute these entries, such as token records, so their rate is limited instead. */
  private Runnable admitToSystemTenant(Account account, long limit, long bytes) throws Failure {
    long dailyBytes = Math.max(MIN_MARGIN_BYTES, limit);
    if (lastDay.of(account) >= dailyBytes) {
      throw Failure.of(ErrorCode.TENANT_RATE_REACHED, "the tenant's limit on stored bytes allows " + dailyBytes
          + " bytes of " + account.purpose().plural + " per day on each node; retry later, or " + RAISE);
    }
    return () -> lastDay.add(account, bytes);
  }

  private static Failure refusal(long limit, long stored, String detail) {
    return Failure.of(ErrorCode.TENANT_LIMIT_REACHED,
        "the tenant has reached its limit on stored bytes: the limit is " + limit + ", current usage with history is "
            + stored + ", and " + detail + "; free space with 'spike secret destroy', or " + RAISE);
  }

  void age(Duration elapsed) {
    lastDay.age(elapsed);
  }
}
