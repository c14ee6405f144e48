package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class VaultComparisonOutputTest {

  /** One round of a single request for each duration. */
  private static Series series(String key, int... millis) {
    return new Series(key, key,
        Arrays.stream(millis).mapToObj(time -> Round.ofSingleOperation(Duration.ofMillis(time))).toList());
  }

  @Test
  void tableShowsMediansRangesAndRatioToVault() {
    Report report = new Report("", "", 256, List.of(series("spike-put", 2, 4, 5), series("spike-connect", 10)),
        List.of(series("vault-put", 10, 10, 10), series("etcd-put", 1, 1, 1)));
    List<String> lines = new ComparisonTable(report, List.of("SPIKE", "Vault", "etcd"), 3, 64).text().lines()
        .map(line -> line.strip().replaceAll(" {2,}", "|")).toList();
    assertThat(lines).startsWith("3 nodes each, warm", "", "Requests per second|SPIKE|Vault|etcd|SPIKE / Vault",
        "put, 64 clients|250 (200-500)|100 (100-100)|1000 (1000-1000)|2.50 (2.00-5.00)")
        .contains("get, new connection each|100|-|-|-");
  }

  @Test
  void tableOmitsRatioWithoutVault() {
    Report report = new Report("", "", 256, List.of(series("spike-put", 2)), List.of());
    assertThat(new ComparisonTable(report, List.of("SPIKE"), 3, 8).text()).contains("put, 8 clients")
        .doesNotContain("Vault", "Target", "NaN");
  }
}
