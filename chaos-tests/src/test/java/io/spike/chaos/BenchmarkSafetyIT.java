package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.OutputStream;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code spike bench} does to a cluster that the environment names. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class BenchmarkSafetyIT {

  private static final String WRITE = "bench write --concurrency 2 --rate 50 --warm-up 0 --seconds 1";
  private static final String OWN_SECRET = "bench/not-from-a-benchmark";

  private final ProcessCluster cluster;
  private final String secretsBefore;

  BenchmarkSafetyIT(ProcessCluster cluster) {
    this.cluster = cluster;
    Spike.run(cluster.environment(), "secret", "put", OWN_SECRET, "k=v").orFail();
    secretsBefore = secrets();
  }

  private String secrets() {
    return Spike.run(cluster.environment(), "secret", "list", "bench/").orFail().out();
  }

  private Spike.Result onTerminal(String command, String reply) throws Exception {
    ProcessBuilder builder = Spike.command().redirectErrorStream(true);
    builder.command("script", "-qec", "'" + Spike.root().resolve("spike") + "' " + command, "/dev/null");
    builder.environment().putAll(cluster.environment());
    Process process = builder.start();
    try (OutputStream keys = process.getOutputStream()) {
      keys.write(reply.getBytes(UTF_8));
    }
    String screen = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Spike.Result(process.waitFor(), screen, "");
  }

  @ParameterizedTest
  @ValueSource(strings = {WRITE + " > /dev/null", "bench during -- true"})
  void terminalMustConfirm(String command) throws Exception {
    Spike.Result declined = onTerminal(command, "n\n");

    assertThat(declined.out()).contains("https://", "(y/N)");
    assertThat(declined.status()).isEqualTo(1);
    assertThat(secrets()).isEqualTo(secretsBefore);
  }

  @Test
  void scriptWithoutYesLoadsNothing() {
    Spike.Result result = Spike.run(cluster.environment(), WRITE.split(" "));

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("https://", "--yes");
  }

  @Test
  @Tag("nightly")
  void confirmedRunRemovesOnlyItsSecrets() throws Exception {
    assertThat(onTerminal(WRITE, "y\n").orFail().out()).contains("write of ");

    assertThat(secrets()).isEqualTo(secretsBefore).contains(OWN_SECRET);
  }

  @Test
  void interruptedScriptRemovesItsSecrets() throws Exception {
    ProcessBuilder builder = Spike.command((WRITE + " --rounds 600 --yes").split(" "));
    builder.environment().putAll(cluster.environment());
    Process bench = builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try {
      Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> !secrets().equals(secretsBefore));
    } finally {
      bench.destroy();
      bench.waitFor();
    }

    assertThat(secrets()).isEqualTo(secretsBefore);
  }

  @Test
  @Tag("nightly")
  void policiesAndBackgroundWritesAreRemoved() {
    Spike.run(cluster.environment(), "policy", "create", "--name", "bench-0", "--spiffeid-pattern", "^spiffe://a/b$",
        "--path-pattern", "^own$",
        "--permissions", "read").orFail();
    String policies = Spike.run(cluster.environment(), "policy", "list").orFail().out();

    Spike.runIn(cluster.directory().resolveSibling(""), "",
        "bench read --running --policies 3 --secrets 5 --concurrency 1 --warm-up 0 --seconds 1".split(" ")).orFail();
    Spike.run(cluster.environment(), "bench", "during", "--yes", "--patience", "120", "--", "true").orFail();

    assertThat(Spike.run(cluster.environment(), "policy", "list").out()).isEqualTo(policies);
    assertThat(secrets()).isEqualTo(secretsBefore);
  }
}
