package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.raft.model.HistoryStatus;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BootstrapAdviceTest {

  private static final String ADVICE = "spike bootstrap";
  private static final List<String> NAMES = List.of("keeper-1", "keeper-2");
  private static final List<KeeperState> EMPTY_KEEPERS = List.of(KeeperState.EMPTY, KeeperState.EMPTY);

  private static HistoryStatus history(boolean hasData, String... unconfirmed) {
    return new HistoryStatus(false, hasData, List.of(unconfirmed), "", false);
  }

  @Test
  void emptyClusterIsAdvisedToBootstrapOnlyAtFirstInstallation() {
    assertThat(BootstrapAdvice.of(false, history(false), EMPTY_KEEPERS, NAMES))
        .containsSubsequence("lost its data, restore a backup", "Only for a first installation", ADVICE);
  }

  @Test
  void adviceNamesNodeThatMayHoldData() {
    assertThat(BootstrapAdvice.of(false, history(false, "nexus-3"), EMPTY_KEEPERS, NAMES))
        .contains("nexus-3 may hold data")
        .doesNotContain(ADVICE);
  }

  @ParameterizedTest
  @EnumSource(names = "EMPTY", mode = EnumSource.Mode.EXCLUDE)
  void adviceNamesKeeperThatMayHoldKeyShard(KeeperState state) {
    assertThat(BootstrapAdvice.of(false, history(false), List.of(KeeperState.EMPTY, state), NAMES)).contains("keeper-2")
        .doesNotContain(ADVICE, "keeper-1");
  }

  @Test
  void interruptedRestoreAdvisesRestoreInsteadOfBootstrap() {
    assertThat(BootstrapAdvice.of(false, history(true), EMPTY_KEEPERS, NAMES)).contains("backup restore")
        .doesNotContain(ADVICE);
  }
}
