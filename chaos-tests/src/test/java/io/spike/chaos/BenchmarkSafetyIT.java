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

/** What {@code scripts/bench.sh during} does to a cluster that the environment names. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class BenchmarkSafetyIT {

  private static final String BENCH = "scripts/bench.sh";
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

  private Spike.Result onTerminal(String reply) throws Exception {
    ProcessBuilder builder = Spike.command().redirectErrorStream(true);
    builder.command("script", "-qec", "'" + Spike.root().resolve(BENCH) + "' during --patience 120 -- true",
        "/dev/null");
    builder.environment().putAll(cluster.environment());
    Process process = builder.start();
    try (OutputStream keys = process.getOutputStream()) {
      keys.write(reply.getBytes(UTF_8));
    }
    String screen = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Spike.Result(process.waitFor(), screen, "");
  }

  @Test
  void terminalMustConfirm() throws Exception {
    Spike.Result declined = onTerminal("n\n");

    assertThat(declined.out()).contains("https://", "(y/N)");
    assertThat(declined.status()).isEqualTo(1);
    assertThat(secrets()).isEqualTo(secretsBefore);
  }

  @Test
  void scriptWithoutYesLoadsNothing() {
    Spike.Result result = Spike.runScript(cluster.environment(), BENCH, "during", "--", "true");

    assertThat(result.status()).isEqualTo(1);
    assertThat(result.err()).contains("https://", "--yes");
  }

  @Test
  @Tag("nightly")
  void confirmedRunRemovesOnlyItsSecrets() throws Exception {
    assertThat(onTerminal("y\n").orFail().out()).contains("acknowledged, 0 failed");

    assertThat(secrets()).isEqualTo(secretsBefore).contains(OWN_SECRET);
  }

  @Test
  void interruptedScriptRemovesItsSecrets() throws Exception {
    // cat runs until its input is closed, which destroy() does.
    ProcessBuilder builder = Spike.command().command(Spike.root().resolve(BENCH).toString(), "during", "--yes", "--",
        "cat");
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
}
