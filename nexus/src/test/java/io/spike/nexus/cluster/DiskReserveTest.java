package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiskReserveTest {

  private static final long GIB = 1L << 30;
  private static final Set<String> MEMBERS = Set.of("a", "b", "c");

  private final DiskQuorum quorum = new DiskQuorum();
  private long free;

  private boolean isReachedAt(DiskReserve reserve, long freeBytes) {
    free = freeBytes;
    reserve.measure();
    return reserve.isReached();
  }

  @Test
  void lowPercentageOfLargeDiskIsOutsideReserve() {
    assertThat(isReachedAt(new DiskReserve(() -> free, () -> 4000 * GIB), 3 * GIB)).isFalse();
  }

  @Test
  void leavingReserveTakesMargin() {
    DiskReserve reserve = new DiskReserve(() -> free, () -> 10 * GIB);
    assertThat(isReachedAt(reserve, GIB)).isFalse();
    assertThat(isReachedAt(reserve, GIB - 1)).isTrue();
    assertThat(isReachedAt(reserve, GIB)).isTrue();
    assertThat(isReachedAt(reserve, GIB + GIB / 8)).isFalse();
  }

  @Test
  void onlyFullMajorityStopsCluster() {
    assertThat(quorum.update(MEMBERS, Map.of("a", true, "b", false, "c", false), 0)).isEmpty();
    assertThat(quorum.update(MEMBERS, Map.of("b", true, "c", false), 1)).containsExactly("a", "b");
    assertThat(quorum.update(MEMBERS, Map.of("b", false, "c", false), 2)).isEmpty();
  }

  @Test
  void fullNodeStopsClusterOnceQuorumDependsOnIt() {
    Map<String, Boolean> responses = Map.of("a", true, "b", false);
    assertThat(quorum.update(MEMBERS, responses, 0)).isEmpty();
    assertThat(quorum.update(MEMBERS, responses, DiskQuorum.GRACE.toNanos())).containsExactly("a");
  }
}
