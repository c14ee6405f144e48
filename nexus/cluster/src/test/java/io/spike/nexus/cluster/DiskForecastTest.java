package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SealState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskForecastTest {

  private static final long GIB = 1L << 30;
  private static final long HOUR = 3600;

  private final DiskForecast forecast = new DiskForecast();

  @Test
  void ampleSpaceGivesNoWarning() {
    forecast.addSample(0, 80 * GIB, 100 * GIB);
    forecast.addSample(HOUR, 80 * GIB, 100 * GIB);
    assertThat(forecast.warning()).isEmpty();
    assertThat(forecast.isNearlyFull()).isFalse();
  }

  @Test
  void fillingDiskWarnsDaysAhead() {
    for (int second = 0; second <= 2 * HOUR; second += 10) {
      forecast.addSample(second, 80 * GIB - second * GIB / HOUR, 100 * GIB);
    }
    // A gibibyte an hour, and 78 are left.
    assertThat(forecast.warning())
        .contains("its disk has 78.0 GiB free (78 %), and will be full in about 3 days");
    assertThat(forecast.isNearlyFull()).isFalse();
  }

  @Test
  void lowSpaceWarnsAtAnyGrowthRate() {
    forecast.addSample(0, 14 * GIB, 100 * GIB);
    assertThat(forecast.warning()).contains("its disk has 14.0 GiB free (14 %)");
    assertThat(forecast.isNearlyFull()).isFalse();
    forecast.addSample(HOUR, 4 * GIB, 100 * GIB);
    assertThat(forecast.isNearlyFull()).isTrue();
  }

  @Test
  void timeUntilFullUsesFasterOfStoreGrowthAndDiskFillRate() {
    forecast.setStoreGrowth(GIB);
    forecast.addSample(0, 97 * GIB, 200 * GIB);
    assertThat(storeLine()).isEqualTo("; the disk of nexus-2 will be full in about 97 days");
    assertThat(forecast.warning()).isEmpty();

    // Something else fills the disk thirteen times as fast.
    forecast.addSample(24 * HOUR, 84 * GIB, 200 * GIB);
    assertThat(storeLine()).endsWith("will be full in about 6 days");
    assertThat(forecast.warning().orElseThrow()).endsWith("will be full in about 6 days");
  }

  /**
   * The status line when the other nodes are one of an earlier release, which sends no forecast, and one with less
   * space that fills slowly.
   */
  private String storeLine() {
    byte[] current = facts(80 * GIB, forecast.timeUntilFull().orElseThrow().toSeconds()).encode();
    return ClusterStatusCollector
        .describeFirstFullDisk(Map.of("nexus-1", NodeStatus.decode(Arrays.copyOf(current, current.length - Long.BYTES)),
            "nexus-2", NodeStatus.decode(current), "nexus-3", facts(GIB, 24 * HOUR * 1000)));
  }

  private static NodeStatus facts(long free, long secondsUntilFull) {
    return new NodeStatus(SealState.UNSEALED, "", "", "", List.of(), true, 0, "", free, secondsUntilFull,
        DiskSpace.AMPLE, List.of(), false, List.of(), BackupReport.NONE);
  }

  @Test
  void auditRecordsGrowOnlyUpToTheirLimit() {
    forecast.setReserve(GIB);
    forecast.setLimited(new StoreGrowth.Limited(GIB, GIB, 2 * GIB));
    forecast.addSample(0, 8 * GIB, 10 * GIB);
    assertThat(forecast.timeUntilFull()).isEmpty();
    forecast.setStoreGrowth(GIB / 64);
    assertThat(forecast.timeUntilFull().orElseThrow()).isCloseTo(Duration.ofDays(6 * 64), Duration.ofMinutes(1));
  }

  @Test
  void limitLargerThanDiskDoesNotDelayForecast() {
    forecast.setLimited(new StoreGrowth.Limited(GIB, GIB, 20 * GIB));
    forecast.addSample(0, 8 * GIB, 10 * GIB);
    assertThat(forecast.timeUntilFull().orElseThrow()).isCloseTo(Duration.ofDays(8), Duration.ofMinutes(1));
  }
}
