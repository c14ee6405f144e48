package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Rolls a tenant back and moves it to another cluster, with the commands of docs/guides/tenant-moves.md. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "the tests of nexus and cli cover it in-process: part of scripts/nightly.sh")
@Tag("faults")
class TenantMoveIT {

  @Test
  void tenantRollbackAndMoveToAnotherClusterKeepSecretVersions() {
    String out = Spike.runScript(Map.of(), "examples/move-tenant.sh").orFail().out();

    assertThat(out).endsWith("done\n")
        .contains("3 of 3 rolled back to 1.", "all secrets match their state at 1.")
        .containsPattern("tenants/acme/by-mistake +version 1 +none +deleted\n")
        .containsPattern("versions +6 +0 +0\n").containsPattern("versions +0 +6 +0\n");
  }
}
