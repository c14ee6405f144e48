package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoreGrowthTest {

  private static final long MIB = 1L << 20;
  private static final long WEEK = TimeUnit.DAYS.toNanos(7);

  @Test
  void growthRateIsEstimatedFromRecentLogEntries() {
    StoreGrowth growth = StoreGrowth.of(1000 * MIB, 1_000_000, 70_000, WEEK);
    assertThat(growth).isEqualTo(new StoreGrowth(1000 * MIB, 10 * MIB));
    assertThat(growth.describe()).isEqualTo("1000 MiB, growing by 10 MiB per day");
  }

  @Test
  void logYoungerThanOneHourReportsNoGrowthRate() {
    assertThat(StoreGrowth.of(1500, 100, 100, TimeUnit.MINUTES.toNanos(59)).describe())
        .isEqualTo("1.5 KiB");
  }

  @Test
  void idleLogReportsNoGrowthRate() {
    assertThat(StoreGrowth.of(5 * MIB, 1000, 0, WEEK).describe()).isEqualTo("5.0 MiB");
  }
}
