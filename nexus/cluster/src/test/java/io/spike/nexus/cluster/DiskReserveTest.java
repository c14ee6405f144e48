package io.spike.nexus.cluster;

import static io.spike.nexus.cluster.DiskSpace.AMPLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.cluster.DiskSpace.Level;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskReserveTest {

  private static final long GIB = 1L << 30;
  private static final Set<String> MEMBERS = Set.of("a", "b", "c");
  private static final DiskSpace LOW = new DiskSpace(Level.LOW, 2 * GIB - 1, GIB);
  private static final DiskSpace FULL = new DiskSpace(Level.RESERVE, GIB - 1, GIB);

  private final DiskQuorum quorum = new DiskQuorum();
  private long free;
  private final DiskReserve reserve = new DiskReserve(() -> free, () -> 4000 * GIB);

  private Level levelAt(long freeBytes) {
    free = freeBytes;
    return reserve.measure(0).level();
  }

  @ParameterizedTest
  @CsvSource({"2048, AMPLE", "2047, LOW", "1535, READ_ONLY", "1023, RESERVE", "511, EXHAUSTED"})
  void levelFollowsFreeBytesOfLargeDisk(long mebibytes, Level expected) {
    assertThat(levelAt(mebibytes << 20)).isEqualTo(expected);
  }

  @Test
  void leavingReserveTakesMargin() {
    assertThat(levelAt(GIB)).isEqualTo(Level.READ_ONLY);
    assertThat(levelAt(GIB - 1)).isEqualTo(Level.RESERVE);
    assertThat(levelAt(GIB)).isEqualTo(Level.RESERVE);
    assertThat(levelAt(GIB + GIB / 8)).isEqualTo(Level.READ_ONLY);
  }

  @Test
  void unflushedRowsStopOnlyWrites() {
    free = 3 * GIB;
    assertThat(reserve.measure(3 * GIB).level()).isEqualTo(Level.READ_ONLY);
  }

  @Test
  void onlyFullMajorityStopsCluster() {
    assertThat(quorum.update(MEMBERS, Map.of("a", FULL, "b", AMPLE, "c", AMPLE), 0)).isEqualTo(AMPLE);
    assertThat(quorum.update(MEMBERS, Map.of("b", LOW, "c", AMPLE), 1)).isEqualTo(LOW);
    assertThat(quorum.update(MEMBERS, Map.of("b", FULL, "c", AMPLE), 2)).isEqualTo(FULL);
    assertThat(quorum.membersAt(Level.RESERVE)).containsExactly("a", "b");
    assertThat(quorum.update(MEMBERS, Map.of("b", AMPLE, "c", AMPLE), 3)).isEqualTo(AMPLE);
  }

  @Test
  void fullNodeStopsClusterOnceQuorumDependsOnIt() {
    Map<String, DiskSpace> responses = Map.of("a", FULL, "b", AMPLE);
    assertThat(quorum.update(MEMBERS, responses, 0)).isEqualTo(AMPLE);
    assertThat(quorum.update(MEMBERS, responses, DiskQuorum.GRACE.toNanos())).isEqualTo(FULL);
  }
}
