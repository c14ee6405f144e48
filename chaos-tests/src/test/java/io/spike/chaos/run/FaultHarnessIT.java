package io.spike.chaos.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A selection of the scenarios that scripts/chaos.sh runs. */
@Tag("chaos")
@Tag("nightly")
class FaultHarnessIT {

  private static final String SEED = System.getProperty("spike.chaos.seed", "1");
  /** Leaves CPU time for restarts on two cores. */
  private static final String RATE = "40";

  @BeforeAll
  static void requireRoot() throws InterruptedException {
    Prerequisites.requireCommand("root access to namespaces", "unshare", "--net", "--mount", "true");
  }

  @Test
  void networkNamespaceBackendPassesSmokeScenario() throws Exception {
    assertThat(chaos("--scenario", "smoke")).contains("1 passed, 0 failed");
  }

  @Test
  void dockerBackendPassesNetworkScenario() throws Exception {
    assertThat(chaos("--backend", "docker", "--scenario", "network")).contains("1 passed, 0 failed");
  }

  @Test
  void harnessDetectsEveryDeliberatelyInjectedBug() throws Exception {
    assertThat(chaos("--broken", "all")).contains(Defect.values().length + " passed, 0 failed");
  }

  private static String chaos(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(
        List.of(Spike.root().resolve("scripts/chaos.sh").toString(), "--seed", SEED, "--rate", RATE));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("SPIKE_BUILD", "never");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    System.out.print(output);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
