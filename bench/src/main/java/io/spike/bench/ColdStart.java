package io.spike.bench;

import io.spike.cli.context.DevFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Compares the start-up time of {@code spike secret get} with that of an empty Java program, by running
 * {@code scripts/cold-start.sh}. Each start is one round of the {@link Report}.
 */
final class ColdStart {

  private static final String EMPTY = "empty";
  private static final String GET = "get";
  /** The script's exit status above its ratio limit; the timings are still valid. */
  private static final int ABOVE_LIMIT = 1;

  private ColdStart() {}

  /**
   * Starts both alternately.
   *
   * @param launcher the {@code spike} command, next to the scripts directory
   * @param times starts of each, at least 20
   */
  static Report run(Path launcher, Cluster cluster, int times) throws BenchException, InterruptedException {
    DevFile dev = cluster.dev()
        .orElseThrow(() -> new BenchException("measuring cold starts requires a development cluster"));
    Path script = launcher.resolveSibling("scripts").resolve("cold-start.sh");
    ProcessBuilder builder = new ProcessBuilder(script.toString(), "--data",
        Objects.requireNonNull(dev.bundle().toAbsolutePath().getParent()).toString(), "--each",
        Integer.toString(times));
    builder.environment().keySet().removeIf(name -> name.startsWith("SPIKE_") || name.startsWith("SPIFFE_"));
    builder.environment().put("SPIKE_BUILD", "never");
    try {
      Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
      List<String> lines;
      try (var out = process.inputReader(StandardCharsets.UTF_8)) {
        lines = out.lines().toList();
      }
      int status = process.waitFor();
      if (status != 0 && status != ABOVE_LIMIT)
        throw new BenchException(script + " exited with status " + status);
      return report(cluster.description(), lines);
    } catch (IOException e) {
      throw new BenchException(script + " cannot be run: " + e.getMessage(), e);
    }
  }

  /** Parses the script's output, skipping lines that are not timings. */
  static Report report(String cluster, List<String> lines) throws BenchException {
    Map<String, List<Round>> rounds = new TreeMap<>(Map.of(GET, new ArrayList<>(), EMPTY, new ArrayList<>()));
    for (String line : lines) {
      String[] words = line.split(" ");
      List<Round> kind = rounds.get(words[0]);
      if (kind != null && words.length == 2)
        kind.add(Round.once(Duration.of(Long.parseLong(words[1]), ChronoUnit.MICROS)));
    }
    if (rounds.values().stream().anyMatch(List::isEmpty))
      throw new BenchException("no cold start was measured");
    return new Report("cold start", cluster, 0, 0,
        List.of(new Series(GET, "spike secret get, cold", Objects.requireNonNull(rounds.get(GET)))),
        List.of(new Series(EMPTY, "an empty main on the same JDK", Objects.requireNonNull(rounds.get(EMPTY)))));
  }

  /** The median start times and their ratio, each with its range. */
  static String summary(Report report) {
    Figure get = Figure.of(report.series().getFirst(), round -> round.millis(50));
    Figure empty = Figure.of(report.references().getFirst(), round -> round.millis(50));
    return "spike secret get, cold: " + get.withRange() + " ms; empty main: " + empty.withRange() + " ms; ratio: "
        + get.dividedBy(empty).withRange();
  }
}
