package io.spike.nexus.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.UpgradeNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeProgressTest {

  private static final UpgradeNode OLD = new UpgradeNode("old", true, "0.4.0", 7, false);
  private static final UpgradeNode NEW = new UpgradeNode("new", true, "0.5.0", 8, false);
  private static final UpgradeNode HOLDING = new UpgradeNode("holding", true, "0.5.0", 8, true);
  private static final UpgradeNode DOWN = new UpgradeNode("down", false, "", 0, false);

  private static UpgradeProgress upgraded(UpgradeNode... nodes) {
    return new UpgradeProgress(7, List.of(nodes), 0);
  }

  @Test
  void levelRisesOnlyIfAllMembersAllowIt() {
    assertThat(upgraded(NEW, NEW).canRiseAutomatically()).isTrue();
    assertThat(List.of(OLD, HOLDING, DOWN)).noneMatch(other -> upgraded(NEW, other).canRiseAutomatically());
    assertThat(upgraded().canRiseAutomatically()).isFalse();
  }

  @Test
  void floorWaitsOnlyForMajorityAndOperator() {
    assertThat(belowFloor(false, 0, NEW, HOLDING, DOWN).canRise()).isTrue();
    assertThat(belowFloor(false, 0, NEW, DOWN, DOWN).canRise()).isFalse();
    assertThat(belowFloor(false, 0, NEW, NEW, OLD).obstacle().orElseThrow()).contains("runs on old", "stop all nodes");
    assertThat(belowFloor(true, 0, NEW).obstacle().orElseThrow()).contains("move cancel");
    assertThat(belowFloor(false, 1, NEW).obstacle().orElseThrow()).contains("finalize --force");
  }

  private static FloorProgress belowFloor(boolean isFrozen, int widenedAccess, UpgradeNode... nodes) {
    return new FloorProgress(4, 7, 8, List.of(nodes), isFrozen, widenedAccess);
  }

  @Test
  void writesWaitUnlessOperatorMustAct() {
    assertThat(upgraded(NEW, DOWN).requiredAction(8)).isEmpty();
    assertThat(upgraded(NEW, OLD).requiredAction(8).orElseThrow()).contains("must be upgraded");
    assertThat(upgraded(NEW, HOLDING).requiredAction(8).orElseThrow()).contains("finalize");
  }

  @Test
  void statusWarnsOfMissingHoldDuringUpgrade() {
    assertThat(upgraded(NEW, OLD, DOWN).status().summary()).contains("old is not upgraded, down is unreachable",
        "prevents a rollback");
    assertThat(upgraded(HOLDING, OLD).status().summary()).endsWith("level 8 is held");
  }
}
