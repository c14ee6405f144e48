package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Smoke tests of the benchmark commands. They do not check the measured figures. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class BenchmarkCommandsIT {

  @ParameterizedTest
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "more of the same: part of scripts/nightly.sh")
  @ValueSource(strings = {"mix --concurrency 4", "connect --concurrency 4 --bare", "list --concurrency 4",
      "cipher --concurrency 4 --value-bytes 4096"})
  void additionalBenchmarkScenariosPrintResultsAndBaselines(String scenario, ProcessCluster cluster) {
    benchmarkReportsResultsAndBaselines(scenario, cluster);
  }

  @ParameterizedTest
  @ValueSource(strings = {"write --concurrency 64", "read --concurrency 4 --also followers --connection-each"})
  void benchmarkReportsResultsAndBaselines(String scenario, ProcessCluster cluster) {
    List<String> words = new ArrayList<>(List.of("bench"));
    words.addAll(List.of(scenario.split(" ")));
    words.addAll(List.of("--running", "--seconds", "1", "--warm-up", "0", "--secrets", "50"));
    Spike.Result result = Spike.run(cluster.environment(), words.toArray(String[]::new)).orFail();
    assertThat(result.out()).contains(words.get(1) + " of ", "over mTLS HTTP", "in flight",
        "appending 1 KiB and fsync, 1 in flight: ").doesNotContain("error,");
    assertThat(result.out().contains("unbatched Ratis")).isEqualTo(scenario.startsWith("write"));
    assertThat(result.out().contains("bare server of our HTTP stack")).isEqualTo(scenario.contains("--bare"));
  }

  @Test
  void fixedRateMeasuresEveryScheduledOperation(ProcessCluster cluster, @TempDir Path directory)
      throws IOException {
    Path json = directory.resolve("rate.json");
    Spike.run(cluster.environment(), "bench", "read", "--running", "--rate", "20", "--concurrency", "2", "--seconds",
        "1",
        "--warm-up", "0", "--secrets", "50", "--json", json.toString()).orFail();
    assertThat(Files.readString(json)).contains("\"asked\":20.0,",
        "\"what\":\"read\",\"inFlight\":2,\"completed\":20,");
  }

  @Test
  void failoverBenchmarkMeasuresWriteDowntimeAfterLeaderKill(ProcessCluster cluster, @TempDir Path directory)
      throws IOException {
    measurePause(List.of("failover", "--times", "1"), "failover", "the leader is killed", cluster, directory);
  }

  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "more of the same: part of scripts/nightly.sh")
  void failoverBenchmarkMeasuresWriteDowntimeAfterGracefulLeaderStop(ProcessCluster cluster, @TempDir Path directory)
      throws IOException {
    measurePause(List.of("failover", "--times", "1", "--planned"), "transfer", "the leader is asked to stop", cluster,
        directory);
  }

  /** Ignores the exit code, because the ratio of such short times is noise. */
  @Test
  void searchBenchmarkPrintsBothRatios() {
    Spike.Result result = Spike.run(Map.of(), "bench", "search", "--secrets", "1100", "--times", "1");

    assertThat(result.out()).as(result.err()).containsSubsequence("listing: median", "for 1100 secrets",
        "for 110 secrets, ratio", "key search: median", "ratio");
  }

  @Test
  void cliBenchmarkComparesWithVault() throws InterruptedException {
    Prerequisites.requireCommand("vault", "vault", "version");

    Spike.Result result = Spike.run(Map.of(), "bench", "cli", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("spike secret get: median", "vault kv get: median", "ratio: ");
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can read a server's PSS")
  void idleBenchmarkComparesWithVault() throws InterruptedException {
    Prerequisites.requireCommand("vault", "vault", "version");

    Spike.Result result = Spike.run(Map.of(), "bench", "idle", "--wait", "1", "--seconds", "1").orFail();

    assertThat(result.out()).containsSubsequence("CPU in millicores: SPIKE", "Keeper", "Vault", "ratio",
        "memory (PSS) in MiB: SPIKE", "Keeper", "Vault", "ratio");
  }

  /** Ignores the exit code, because puts may fail on a slow machine. */
  private static void measurePause(List<String> scenario, String key, String title, ProcessCluster cluster,
      Path directory)
      throws IOException {
    Path json = directory.resolve("pause.json");
    List<String> words = new ArrayList<>(List.of("bench"));
    words.addAll(scenario);
    words.addAll(List.of("--running", "--json", json.toString()));
    Spike.Result result = Spike.runIn(cluster.directory().resolveSibling(""), "", words.toArray(String[]::new));
    assertThat(result.out()).as(result.err()).contains(title + ", 1 of 1 times measured");
    assertThat(Files.readString(json)).contains("\"what\":\"" + key + "\",\"inFlight\":8,\"completed\":1,");
    try (ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes a cluster of its own: part of scripts/nightly.sh")
  void benchAllRunsSelectedStepsAndWritesJson(@TempDir Path directory) throws IOException {
    Path json = directory.resolve("all.json");
    Spike.Result result = Spike.run(Map.of(), "bench", "all", "--only", "cipher,read-many", "--seconds", "1",
        "--rounds", "1", "--warm-up", "0", "--many", "100", "--json", json.toString()).orFail();
    assertThat(result.out()).containsSubsequence("step 1 of 2", "cipher of 1048576-byte values", "step 2 of 2",
        "read of 256-byte values, 100 secrets", "finished after")
        .doesNotContain("error,");
    assertThat(Files.readString(json)).contains("\"what\":\"cipher cipher\"", "\"what\":\"read-many read\"",
        "\"residentBytes\":");
  }

  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "needs an idle machine: part of scripts/nightly.sh")
  void coldStartStaysWithinLimit(ProcessCluster cluster) {
    Spike.Result result = Spike.runScript(cluster.environment(), "scripts/cold-start.sh", "20").orFail();
    assertThat(result.out()).containsPattern("median of 20 [0-9]+ ms; empty main: [0-9]+ ms");
    Evidence.report("%s", result.out().strip());
  }
}
