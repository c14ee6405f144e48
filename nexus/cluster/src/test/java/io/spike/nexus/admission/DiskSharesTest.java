package io.spike.nexus.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.store.log.LogStore;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSharesTest {

  private static final long GIB = 1L << 30;

  @Test
  void endlessLoginsLeaveRoomForReadsAndOtherTenants(@TempDir Path directory) throws Exception {
    try (LogStore log = LogStore.open(directory)) {
      DiskShares shares = new DiskShares(TenantGrowth.track(log));
      long free = GIB;
      for (int hour = 0; hour < 7 * 24; hour++) {
        DiskSpace space = new DiskSpace(DiskSpace.Level.RESERVE, free, GIB);
        long written = logInUntilRefused(shares, space);
        assertThat(written).as("the allowance is renewed").isPositive();
        shares.admit(space, 0, new Account(2, "", false, Purpose.SESSION), 1000, 1000).run();
        shares.admit(space, 0, new Account(1, "", false, Purpose.REVOCATION), 1000, 1000).run();
        free -= written;
        shares.age(space, Duration.ofHours(1));
      }
      assertThat(free).isGreaterThan(GIB / 2);
    }
  }

  private static long logInUntilRefused(DiskShares shares, DiskSpace space) {
    for (long written = 0;; written += 1000) {
      try {
        shares.admit(space, 0, new Account(1, "", false, Purpose.SESSION), 1000, 1000).run();
      } catch (Failure _) {
        return written;
      }
    }
  }
}
