package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs examples/proof.sh on real processes. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "the tests of nexus and cli cover it in-process: part of scripts/nightly.sh")
@Tag("faults")
class ProofIT {

  @Test
  void auditProofExampleScriptVerifiesOfflineAndDetectsTampering() {
    String out = Spike.runScript(Map.of(), "examples/proof.sh").orFail().out();

    assertThat(out).contains("the cluster is stopped\n", "Kind       SecretWritten\n", "Path       db/creds\n",
        "Actor      spiffe://", "refused with exit code 8\n");
  }
}
