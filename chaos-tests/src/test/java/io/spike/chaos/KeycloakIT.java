package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Browser, device and console logins with groups, and offboarding, against Keycloak in Chromium. {@code KEYCLOAK_HOME} names its distribution. */
@Tag("nightly")
class KeycloakIT {

  @Test
  @Timeout(900)
  void peopleLogInWithGroups(@TempDir Path home) throws Exception {
    Path console = Spike.root().resolve("nexus/console");
    String keycloak = System.getenv().getOrDefault("KEYCLOAK_HOME", "");
    Prerequisites.require(!keycloak.isEmpty(), "Keycloak (set KEYCLOAK_HOME)");
    Prerequisites.requireCommand("Chromium", "chromium", "--version");
    Prerequisites.require(Files.isDirectory(console.resolve("node_modules")),
        "nexus/console/node_modules (run 'npm ci')");
    try (HeldPorts ports = new HeldPorts();
        ProcessCluster cluster = ProcessCluster.start(home.resolve("cluster"), "--zones", "3", "--set",
            "SPIKE_NEXUS_CONSOLE_ISSUER=sso")) {
      Map<String, String> variables = cluster.environment();
      // Only nexus-1 has a token listener, and logins should work on a follower.
      Spike.run(variables, "operator", "transfer", "nexus-2").orFail();
      int port = ports.next();
      ProcessBuilder test = Spike.command().command("node", "--test-reporter=spec", "src/test/web/keycloak.test.mjs")
          .directory(console.toFile()).redirectErrorStream(true);
      test.environment().putAll(variables);
      test.environment().putAll(Map.of("NODE_EXTRA_CA_CERTS", String.valueOf(variables.get("VAULT_CACERT")),
          "CONSOLE_TEST_LAUNCHER", Spike.root().resolve("spike").toString(),
          "CONSOLE_TEST_DATA", home.toString(), "CONSOLE_TEST_PROVIDER", "http://127.0.0.1:" + port));
      try (ExternalServer _ = ExternalServer.start(home, port, Duration.ofMinutes(5), keycloak + "/bin/kc.sh",
          "start-dev",
          "--http-host=127.0.0.1", "--http-port=" + port, "--cache=local", "--db=dev-mem",
          "--bootstrap-admin-username=admin", "--bootstrap-admin-password=admin")) {
        Process node = test.start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);
        assertThat(node.waitFor()).as(output).isZero();
        assertThat(output).contains("fail 0").doesNotContain("pass 0");
      }
    }
  }
}
