package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Small runs of the benchmarks that start their own clusters and compare two measurements. */
@Tag("nightly")
class BenchmarkRatiosIT {

  @Test
  void recoveryIsComparedWithEmptyCluster() {
    Spike.Result result = Spike.run(Map.of(), "bench", "recovery", "--writes", "100", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("recovery after 100", "empty: median", "ratio");
  }

  @Test
  void restoreOfIncrementsIsComparedWithFullBackup() throws InterruptedException {
    Prerequisites.requireCommand("MinIO", "minio", "--version");

    Spike.Result result = Spike
        .run(Map.of(), "bench", "restore", "--secrets", "20", "--increments", "50", "--times", "1").orFail();

    assertThat(result.out()).containsSubsequence("restore from a bucket 20 ms away", "50 increments: median",
        "full backup: median", "ratio");
  }

  /** A put takes at least one round trip on any machine, unless the nodes bypass the delay. */
  @Test
  void delayLimitsPutsOfSpikeAndVault() throws InterruptedException {
    Prerequisites.requireCommand("Vault", "vault", "version");

    Spike.Result result = Spike.run(Map.of(), "bench", "vault", "--delay", "100", "--only", "single-put",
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
    Spike.Result result = Spike.run(Map.of(), "bench", "release", "--baseline",
        Spike.root().resolve("spike").toString(), "--at-least", "1000", "--nodes", "1",
        "--concurrency", "2", "--secrets", "10", "--warm-up", "1", "--seconds", "1", "--rounds", "1");

    assertThat(result.out()).as(result.err()).containsSubsequence("put, 2 clients", "ratio", "get, 2 clients", "ratio");
    assertThat(result.status()).isEqualTo(8);
  }
}
