package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs examples/restore.sh, which restores a backup into a cluster with more Keepers. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
@Tag("faults")
class RestoreIT {

  @Test
  void backupAndRestoreExampleScriptSucceeds() {
    String out = Spike.runScript(Map.of(), "examples/restore.sh").orFail().out();

    assertThat(out).contains("Signed     all entries\n", "Recovery shards needed to unseal it: 2 of 3",
        "SPIKE is now restored and ready to use.").endsWith("user: app\n");
  }
}
