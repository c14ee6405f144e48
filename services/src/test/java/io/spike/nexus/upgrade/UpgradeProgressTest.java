package io.spike.nexus.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.UpgradeNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeProgressTest {

  private static final UpgradeNode OLD = new UpgradeNode("old", true, "0.2.0", 5, false);
  private static final UpgradeNode NEW = new UpgradeNode("new", true, "0.3.0", 6, false);
  private static final UpgradeNode HOLDING = new UpgradeNode("holding", true, "0.3.0", 6, true);
  private static final UpgradeNode DOWN = new UpgradeNode("down", false, "", 0, false);

  private static UpgradeProgress upgraded(UpgradeNode... nodes) {
    return new UpgradeProgress(5, 0, List.of(nodes), 0);
  }

  @Test
  void levelRisesOnlyIfAllMembersAllowIt() {
    assertThat(upgraded(NEW, NEW).canRiseAutomatically()).isTrue();
    assertThat(List.of(OLD, HOLDING, DOWN)).noneMatch(other -> upgraded(NEW, other).canRiseAutomatically());
    assertThat(upgraded().canRiseAutomatically()).isFalse();
  }

  @Test
  void holdAppliesOnlyAboveBootstrapLevel() {
    assertThat(new UpgradeProgress(4, 5, List.of(HOLDING), 0).canRiseAutomatically()).isTrue();
    assertThat(new UpgradeProgress(5, 5, List.of(HOLDING), 0).canRiseAutomatically()).isFalse();
    assertThat(new UpgradeProgress(4, 0, List.of(HOLDING), 0).canRiseAutomatically()).isFalse();
  }

  @Test
  void storedBootstrapLevelIsParsed() {
    assertThat(BootstrapLevel.parse("verify call of spiffe://a/b; supports feature level 6")).isEqualTo(6);
    assertThat(BootstrapLevel.parse("verify call of spiffe://a/6")).isZero();
  }

  @Test
  void writesWaitUnlessOperatorMustAct() {
    assertThat(upgraded(NEW, DOWN).requiredAction(6)).isEmpty();
    assertThat(upgraded(NEW, OLD).requiredAction(6).orElseThrow()).contains("must be upgraded");
    assertThat(upgraded(NEW, HOLDING).requiredAction(6).orElseThrow()).contains("finalize");
  }

  @Test
  void statusWarnsOfMissingHoldDuringUpgrade() {
    assertThat(upgraded(NEW, OLD, DOWN).status().summary()).contains("old is not upgraded, down is unreachable",
        "prevents a rollback");
    assertThat(upgraded(HOLDING, OLD).status().summary()).endsWith("level 6 is held");
  }
}
