package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchmarkReportTest {

  @TempDir
  private Path directory = Path.of("");

  @Test
  void jsonContainsMeasuredFigures() throws Exception {
    Path file = directory.resolve("report.json");
    Report report = new Report("read", "here", 16, List.of(ours(round(8, 50, Map.of("gone", 1L))
        .withUsage(new ResourceUsage(Duration.ofMillis(1500), Duration.ofMillis(250), 4096, 1 << 20)))), List.of());
    ReportJson.write(report, Instant.EPOCH, file);
    assertThat(Files.readString(file)).contains("\"time\":\"1970-01-01T00:00:00Z\"", "\"operation\":\"read\"",
        "\"valueBytes\":16", "\"inFlight\":8", "\"completed\":50", "\"rate\":50.0", "\"p99\":2.0", "\"p99.9\":2.0",
        "\"errors\":{\"gone\":1}", "\"serversCpuSeconds\":1.5", "\"clientCpuSeconds\":0.25", "\"writtenBytes\":4096",
        "\"residentBytes\":1048576");
  }

  private static Series ours(Round... rounds) {
    return new Series("write", "ours", List.of(rounds));
  }

  private static Round round(int inFlight, int completed, Map<String, Long> errors) {
    Histogram latencies = new Histogram(5);
    latencies.recordValueWithCount(2_000_000, completed);
    return new Round(inFlight, Duration.ofSeconds(1), latencies, errors);
  }
}
