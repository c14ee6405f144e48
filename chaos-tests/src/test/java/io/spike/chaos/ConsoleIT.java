package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the console's browser tests on their own cluster. Screenshots go to nexus/console/target/screenshots. */
@Tag("clients")
class ConsoleIT {

  @Test
  @Timeout(900)
  void dailyWorkAndLeakInvestigationWorkInChromium(@TempDir Path home) throws Exception {
    run(home, Map.of(), "preact", "undo", "daily-work", "incidents", "access", "investigation", "dialogs");
  }

  @Test
  @Tag("nightly")
  @Timeout(2400)
  void everyDialogHandlesEveryConditionAndRole(@TempDir Path home) throws Exception {
    run(home, Map.of("CONSOLE_TEST_ALL_DIALOGS", "true"), "dialogs");
  }

  @Test
  @Tag("nightly")
  @Timeout(600)
  void personIsOffboardedWithoutTerminal(@TempDir Path home) throws Exception {
    run(home, Map.of(), "offboarding");
  }

  private static void run(Path home, Map<String, String> options, String... tests) throws Exception {
    Path console = Spike.root().resolve("nexus/console");
    Prerequisites.requireCommand("Chromium", "chromium", "--version");
    Prerequisites.requireCommand("oidc-provider for node", "node", "-e", "require.resolve('oidc-provider')");
    Prerequisites.require(Files.isDirectory(console.resolve("node_modules")),
        "nexus/console/node_modules (run 'npm ci')");
    try (InputStream script = ConsoleIT.class.getResourceAsStream("oidc-provider.cjs")) {
      Files.copy(script, home.resolve("provider.cjs"));
    }
    try (HeldPorts ports = new HeldPorts();
        ProcessCluster cluster = ProcessCluster.start(home.resolve("cluster"), "--zones", "3", "--set",
            "SPIKE_NEXUS_CONSOLE_ISSUER=sso")) {
      Map<String, String> variables = cluster.environment();
      // Only nexus-1 has a token listener, and the console should work on a follower.
      Spike.run(variables, "operator", "transfer", "nexus-2").orFail();
      int port = ports.next();
      ProcessBuilder test = Spike.command().directory(console.toFile()).redirectErrorStream(true);
      test.environment().putAll(variables);
      test.environment().putAll(options);
      test.environment().putAll(Map.of("NODE_EXTRA_CA_CERTS", String.valueOf(variables.get("VAULT_CACERT")),
          "CONSOLE_TEST_LAUNCHER", Spike.root().resolve("spike").toString(), "CONSOLE_TEST_DATA",
          cluster.directory().toString(), "CONSOLE_TEST_PROVIDER", "http://127.0.0.1:" + port,
          "CONSOLE_TEST_SCREENSHOTS", console.resolve("target/screenshots").toString()));
      try (ExternalServer _ = ExternalServer.start(home, port, "node", "provider.cjs", Integer.toString(port),
          variables.get("VAULT_ADDR") + "/ui/")) {
        SoftAssertions softly = new SoftAssertions();
        for (String name : tests) {
          Process node = test.command("node", "--test-reporter=spec", "src/test/web/" + name + ".test.mjs").start();
          String output = new String(node.getInputStream().readAllBytes(), UTF_8);
          System.out.println(output);
          softly.assertThat(node.waitFor()).as(output).isZero();
          softly.assertThat(output).contains("fail 0").doesNotContain("pass 0");
        }
        softly.assertAll();
      }
    }
  }
}
