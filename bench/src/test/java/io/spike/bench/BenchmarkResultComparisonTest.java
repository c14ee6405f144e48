package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchmarkResultComparisonTest {

  @TempDir
  private Path directory = Path.of("");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void comparesMediansOfMatchingSeries() throws Exception {
    Path before = write("before.json", Series.of("write", "ours", round(1, 50)), new Series("write", "ours",
        List.of(round(64, 900), round(64, 1_000), round(64, 1_100))));
    Path after = write("after.json", new Series("write", "ours", List.of(round(64, 1_600), round(64, 1_500),
        round(64, 100))), Series.of("etcd", "etcd", round(64, 1)));
    assertThat(compare(before, after)).isZero();
    assertThat(out.toString().lines().map(line -> line.strip().replaceAll(" +", " "))).containsExactly(
        "in flight ops/s after ratio p50 ms, after p99 ms, after server ms, after",
        "write 64 1000 1500 1.50 2.00 2.00 2.00 2.00 1.000 0.667");
  }

  @Test
  void multiBenchmarkResultFilesAreComparedPerBenchmark() throws Exception {
    Path before = run("before.json", 900, 1_000, 1_100);
    Path after = run("after.json", 2_000, 2_100, 2_200);
    assertThat(compare(before, after)).isZero();
    assertThat(out.toString().lines().map(line -> line.strip().replaceAll(" +", " "))).contains(
        "write etcd 64 1000 1000 1.00 2.00 2.00 2.00 2.00 1.000 1.000",
        "write write 64 1000 2100 2.10 2.00 2.00 2.00 2.00 1.000 0.476");
    assertThat(compare(before, write("one.json", Series.of("write", "ours", round(64, 50))))).isEqualTo(2);
  }

  @Test
  void obsoleteGoalsFieldInOldResultFileIsIgnored() throws Exception {
    Path before = run("before.json", 1_000);
    Files.writeString(before, Files.readString(before).replace("\"goals\":[]",
        "\"goals\":[{\"goal\":\"writes\",\"value\":1.0,\"verdict\":\"missed\"}]"));
    assertThat(before).content().contains("missed");
    assertThat(compare(before, run("after.json", 2_000))).isZero();
    assertThat(out.toString()).contains("write write").doesNotContain("missed");
  }

  private Path run(String name, int... completed) throws BenchException {
    Report report = new Report("write", "here", 256, 0,
        List.of(new Series("write", "ours", Arrays.stream(completed).mapToObj(count -> round(64, count)).toList())),
        List.of(new Series("etcd", "etcd", Collections.nCopies(3, round(64, 1_000)))));
    Path file = directory.resolve(name);
    ReportJson.write(Map.of("write", report), Instant.EPOCH, file);
    return file;
  }

  @Test
  void rejectsIncomparableAndInvalidFiles() throws Exception {
    Path before = write("before.json", Series.of("write", "ours", round(1, 50)));
    Path other = write("other.json", Series.of("read", "ours", round(1, 50)));
    assertThat(compare(before, other)).isEqualTo(2);
    assertThat(err.toString()).contains("have no measurements in common").hasLineCount(1);
    Path slow = directory.resolve("slow.json");
    ReportJson.write(
        new Report("write", "here", 256, 100, List.of(Series.of("write", "ours", round(1, 50))), List.of()),
        Instant.EPOCH, slow);
    assertThat(compare(before, slow)).isEqualTo(2);
    assertThat(err.toString()).contains("differ in asked");
    Path broken = Files.writeString(directory.resolve("broken.json"), "{\"measured\": [");
    assertThat(compare(before, broken)).isEqualTo(2);
    assertThat(err.toString()).contains(broken + " cannot be read: ");
    Path empty = Files.writeString(directory.resolve("empty.json"), "{}");
    assertThat(compare(before, empty)).isEqualTo(2);
    assertThat(err.toString()).contains(empty + " contains no results");
    assertThat(compare(before, directory.resolve("none.json"))).isEqualTo(2);
    assertThat(err.toString()).contains("none.json cannot be read");
  }

  private int compare(Path before, Path after) {
    return Bench.run(Bench.allCommands(), List.of("compare", before.toString(), after.toString()), new PrintWriter(out),
        new PrintWriter(err, true));
  }

  private Path write(String name, Series... series) throws BenchException {
    Path file = directory.resolve(name);
    ReportJson.write(new Report("write", "here", 256, 0, Arrays.asList(series), List.of()), Instant.EPOCH, file);
    return file;
  }

  private static Round round(int inFlight, int completed) {
    Histogram latencies = new Histogram(5);
    latencies.recordValueWithCount(2_000_000, completed);
    return new Round(inFlight, Duration.ofSeconds(1), latencies, Map.of())
        .withUsage(new ResourceUsage(Duration.ofSeconds(1), Duration.ZERO, 0, 0));
  }
}
