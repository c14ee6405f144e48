package io.spike.nexus.admission;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.nexus.cluster.DiskSpace.Level;
import java.time.Duration;

/**
 * Shares the last of the disk. Every share is a fraction of what is left, so the heaviest writer exceeds its own first,
 * and alone cannot take the cluster to the next level. Thread-safe.
 */
final class DiskShares {

  /** Small, because the Raft log and snapshots hold further copies of a write for a while. */
  private static final int GROWTH_DIVISOR = 8;
  private static final int HOURLY_DIVISOR = 128;
  private static final long MIN_HOURLY_REVOCATION_BYTES = 256 << 10;

  private final TenantGrowth growth;
  private final RecentWrites lastHour = new RecentWrites(Duration.ofHours(1));

  DiskShares(TenantGrowth growth) {
    this.growth = growth;
  }

  /**
   * Throws unless the write fits, and returns what records its success.
   *
   * @param target the tenant that stores it
   * @param pendingBytes its size and that of the tenant's other writes in flight
   */
  Runnable admit(DiskSpace space, int target, Account account, long bytes, long pendingBytes) throws Failure {
    boolean addsData = account.purpose() == Purpose.DATA || account.purpose() == Purpose.CONFIGURATION;
    if (addsData && growth.of(target) + pendingBytes <= space.bytesUntil(Level.READ_ONLY) / GROWTH_DIVISOR) {
      return () -> {};
    }
    if (account.purpose() == Purpose.DATA) {
      throw refusal(space.hasReached(Level.READ_ONLY)
          ? "writes are refused because the disks are nearly full"
          : "this tenant's writes are refused because the disks are filling up and it is among the fastest-growing");
    }
    if (lastHour.of(account) >= hourlyBytes(space, account)) {
      throw refusal("the disks are nearly full, and this tenant or caller has used its hourly allowance for "
          + account.purpose().plural);
    }
    return () -> lastHour.add(account, bytes);
  }

  private static long hourlyBytes(DiskSpace space, Account account) {
    long share = space.bytesUntil(Level.EXHAUSTED) / HOURLY_DIVISOR;
    // An administrator may have to log in before revoking.
    return account.purpose().revokes() || account.isAdministrator()
        ? Math.max(share, MIN_HOURLY_REVOCATION_BYTES)
        : share;
  }

  private static Failure refusal(String cause) {
    return Failure.notReady(Reason.DISK_FULL, cause + "; an operator must " + DiskReserve.WRITE_ADVICE);
  }

  /** Growth is not forgotten while space is low, or a refused tenant would take one share after another. */
  void age(DiskSpace space, Duration elapsed) {
    lastHour.age(elapsed);
    growth.age(space.hasReached(Level.LOW) ? Duration.ZERO : elapsed);
  }
}
