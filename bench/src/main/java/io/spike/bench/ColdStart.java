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

  private static final String EMPTY_MAIN_KEY = "empty";
  private static final String SECRET_GET_KEY = "get";
  /** The script's exit status above its ratio limit; the timings are still valid. */
  private static final int EXIT_RATIO_ABOVE_LIMIT = 1;

  private ColdStart() {}

  /**
   * Starts both alternately.
   *
   * @param launcher the {@code spike} command, next to the scripts directory
   * @param times starts of each, at least 20
   */
  static Report run(Path launcher, Cluster cluster, int times) throws BenchException, InterruptedException {
    DevFile dev = cluster.devFile()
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
      if (status != 0 && status != EXIT_RATIO_ABOVE_LIMIT)
        throw new BenchException(script + " exited with status " + status);
      return parseReport(cluster.description(), lines);
    } catch (IOException e) {
      throw new BenchException(script + " cannot be run: " + e.getMessage(), e);
    }
  }

  /** Parses the script's output, skipping lines that are not timings. */
  static Report parseReport(String cluster, List<String> lines) throws BenchException {
    Map<String, List<Round>> rounds = new TreeMap<>(
        Map.of(SECRET_GET_KEY, new ArrayList<>(), EMPTY_MAIN_KEY, new ArrayList<>()));
    for (String line : lines) {
      String[] words = line.split(" ");
      List<Round> roundsOfProgram = rounds.get(words[0]);
      if (roundsOfProgram != null && words.length == 2)
        roundsOfProgram.add(Round.ofSingleOperation(Duration.of(Long.parseLong(words[1]), ChronoUnit.MICROS)));
    }
    if (rounds.values().stream().anyMatch(List::isEmpty))
      throw new BenchException("no cold start was measured");
    return new Report("cold start", cluster, 0, 0,
        List.of(
            new Series(SECRET_GET_KEY, "spike secret get, cold", Objects.requireNonNull(rounds.get(SECRET_GET_KEY)))),
        List.of(new Series(EMPTY_MAIN_KEY, "an empty main on the same JDK",
            Objects.requireNonNull(rounds.get(EMPTY_MAIN_KEY)))));
  }

  /** The median start times and their ratio, each with its range. */
  static String summary(Report report) {
    Measurement get = Measurement.of(report.series().getFirst(), round -> round.latencyMillis(50));
    Measurement empty = Measurement.of(report.baselines().getFirst(), round -> round.latencyMillis(50));
    return "spike secret get, cold: " + get.formatWithRange() + " ms; empty main: " + empty.formatWithRange()
        + " ms; ratio: "
        + get.dividedBy(empty).formatWithRange();
  }
}
