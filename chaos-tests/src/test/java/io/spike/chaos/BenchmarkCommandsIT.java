package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Smoke tests of the benchmark commands. They do not check the measured figures. */
@Tag("nightly")
class BenchmarkCommandsIT {

  @Test
  void cliBenchmarkComparesWithVault() throws InterruptedException {
    Prerequisites.requireCommand("vault", "vault", "version");

    Spike.Result result = bench("cli", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("spike secret get: median", "vault kv get: median", "ratio: ");
  }

  @Test
  void agentBenchmarkComparesWithVaultAgent() throws InterruptedException {
    Prerequisites.requireCommand("vault", "vault", "version");

    Spike.Result result = bench("agent", "--times", "1", "--interval", "3").orFail();

    String ratio = "Vault Agent / spike run: ";
    assertThat(result.out()).containsSubsequence("start with 1 secret", ratio, "start with 200 secrets", ratio,
        "from a change to the file", ratio, "resident memory", ratio, "anonymous memory", ratio);
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = "only root can read a server's PSS")
  void idleBenchmarkComparesWithVault() throws InterruptedException {
    Prerequisites.requireCommand("vault", "vault", "version");

    Spike.Result result = bench("idle", "--wait", "1", "--seconds", "1").orFail();

    assertThat(result.out()).containsSubsequence("CPU in millicores: SPIKE", "Keeper", "Vault", "ratio",
        "memory (PSS) in MiB: SPIKE", "Keeper", "Vault", "ratio");
  }

  @Test
  void recoveryIsComparedWithEmptyCluster() {
    Spike.Result result = bench("recovery", "--writes", "100", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("recovery after 100", "empty: median", "ratio");
  }

  @Test
  void restoreOfIncrementsIsComparedWithFullBackup() throws InterruptedException {
    Prerequisites.requireCommand("MinIO", "minio", "--version");

    Spike.Result result = bench("restore", "--secrets", "20", "--increments", "50", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("restore from a bucket 20 ms away", "50 increments: median",
        "full backup: median", "ratio");
  }

  /** A put takes at least one round trip on any machine, unless the nodes bypass the delay. */
  @Test
  void delayLimitsPutsOfSpikeAndVault() throws InterruptedException {
    Prerequisites.requireCommand("Vault", "vault", "version");

    Spike.Result result = bench("vault", "--delay", "100", "--only", "single-put",
        "--connecting", "0", "--concurrency", "2", "--secrets", "4", "--warm-up", "0", "--seconds", "2", "--rounds",
        "1")
        .orFail();

    String[] rates = result.out().lines().filter(line -> line.contains("put, one client")).findFirst().orElseThrow()
        .strip().split(" {2,}");
    assertThat(Integer.parseInt(rates[1])).as("SPIKE").isLessThanOrEqualTo(10);
    assertThat(Integer.parseInt(rates[2])).as("Vault").isLessThanOrEqualTo(10);
  }

  @Test
  void releaseComparisonFailsBelowThreshold() {
    Spike.Result result = bench("release", "--baseline",
        Spike.root().resolve("spike").toString(), "--at-least", "1000", "--nodes", "1",
        "--concurrency", "2", "--secrets", "10", "--warm-up", "1", "--seconds", "1", "--rounds", "1");

    assertThat(result.out()).as(result.err()).containsSubsequence("put, 2 clients", "ratio", "get, 2 clients", "ratio");
    assertThat(result.status()).isEqualTo(8);
  }

  private static Spike.Result bench(String... arguments) {
    return Spike.runScript(Map.of(), "scripts/bench.sh", arguments);
  }
}
