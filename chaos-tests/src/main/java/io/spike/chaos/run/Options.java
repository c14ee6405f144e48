package io.spike.chaos.run;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * The parsed command line of scripts/chaos.sh.
 *
 * @param runs how many consecutive seeds each scenario gets
 * @param testRelease whether to test the previous release instead of this checkout
 * @param rate requests per second
 * @param soakDuration how long to keep a cluster under load; zero to run each scenario once
 */
record Options(boolean docker, List<Scenario> scenarios, List<Defect> defects, long seed, int runs, int rounds,
    int rate,
    boolean testRelease, Duration soakDuration, Path output) {

  /** The commit that the upgrade scenario starts from. */
  static final String PREVIOUS_RELEASE = "a50dcf9";
  private static final int MAX_RUNS = 1000;
  private static final int MAX_ROUNDS = 20;
  private static final int MAX_HOURS = 1000;
  private static final int SOAK_ROUNDS = 3;
  private static final int DEFAULT_RATE = 80;
  private static final int MIN_RATE = 20;
  /** Above this, a caller's denials would be aggregated, which the audit checker does not model. */
  private static final int MAX_RATE = 300;

  static String usage() {
    return """
        Usage: scripts/chaos.sh [OPTION...]

        Inject faults into a real cluster under load, and check the history. Requires root; see docs/contributing/fault-harness.md.

          --backend netns|docker  run servers in network namespaces (default) or in containers of the shipped image
          --scenario NAME,...     run these scenarios (default: all that the back end supports, except smoke)
          --seed N                repeat the fault schedule of an earlier run (default: random)
          --runs N                run each scenario N times, with consecutive seeds (default: 1)
          --rounds N              inject each fault N times per run, up to %d (default: 1, or %d with --hours)
          --rate N                send up to N requests per second, from %d to %d (default: %d)
          --hours N               run each scenario, and repeat them with new seeds for N hours under load in all
          --broken NAME,...|all   test the harness instead: run broken builds, and expect a violation in each
          --release               test the previous release instead of the checkout
          --output DIR            write the results to DIR (default: target/chaos/runs)

        Scenarios, with their faults:
        %s
        Broken builds:
        %s
        Exit codes: 0 passed, 1 a run failed or a broken build was not caught, 2 invalid options or a missing prerequisite.
        """
        .formatted(MAX_ROUNDS, SOAK_ROUNDS, MIN_RATE, MAX_RATE, DEFAULT_RATE,
            table(Scenario.values(),
                scenario -> scenario.faults().stream().distinct().map(String::valueOf).collect(joining(" "))),
            table(Defect.values(), defect -> "caught by " + defect.checker() + " in " + defect.scenario()));
  }

  private static <T> String table(T[] values, Function<T, String> description) {
    return Arrays.stream(values).map(value -> "  %-20s%s\n".formatted(value, description.apply(value)))
        .collect(joining());
  }

  /** @throws IllegalArgumentException with a message for the user */
  static Options parse(List<String> arguments, Path root) {
    boolean docker = false;
    List<Scenario> scenarios = new ArrayList<>();
    List<Defect> defects = new ArrayList<>();
    long seed = ThreadLocalRandom.current().nextLong(1_000_000_000);
    int runs = 1;
    int rounds = 0;
    boolean testRelease = false;
    int rate = DEFAULT_RATE;
    Duration soakDuration = Duration.ZERO;
    Path output = root.resolve("target/chaos/runs");
    Set<String> seenOptions = new HashSet<>();
    for (Iterator<String> words = arguments.iterator(); words.hasNext();) {
      String option = words.next();
      if (!seenOptions.add(option)) {
        throw new IllegalArgumentException(option + " is given more than once");
      }
      switch (option) {
        case "--backend" ->
          docker = choose(option, value(option, words), new String[]{"netns", "docker"}).equals("docker");
        case "--scenario" -> scenarios.addAll(chooseAll(option, value(option, words), Scenario.values()));
        case "--broken" -> defects.addAll(chooseAll(option, value(option, words), Defect.values()));
        case "--seed" -> seed = number(option, value(option, words), Long::valueOf, 0, Long.MAX_VALUE);
        case "--runs" -> runs = number(option, value(option, words), Integer::valueOf, 1, MAX_RUNS);
        case "--release" -> testRelease = true;
        case "--rounds" -> rounds = number(option, value(option, words), Integer::valueOf, 1, MAX_ROUNDS);
        case "--rate" -> rate = number(option, value(option, words), Integer::valueOf, MIN_RATE, MAX_RATE);
        case "--hours" -> soakDuration = Duration
            .ofSeconds(Math.round(3600 * number(option, value(option, words), Double::valueOf, 0.01, MAX_HOURS)));
        case "--output" -> output = Path.of(value(option, words)).toAbsolutePath();
        default -> throw new IllegalArgumentException("unknown option '" + option + "'");
      }
    }
    if (!defects.isEmpty() && (docker || !scenarios.isEmpty() || !soakDuration.isZero())) {
      throw new IllegalArgumentException("--broken cannot be combined with --backend docker, --scenario or --hours");
    }
    if (docker && scenarios.contains(Scenario.UPGRADE)) {
      throw new IllegalArgumentException("the upgrade scenario needs --backend netns, because no release has an image");
    }
    if (seenOptions.contains("--runs") && (!soakDuration.isZero() || !defects.isEmpty())) {
      throw new IllegalArgumentException("--runs cannot be combined with --hours or --broken");
    }
    if (testRelease && (docker || scenarios.isEmpty() || scenarios.contains(Scenario.UPGRADE))) {
      throw new IllegalArgumentException("--release needs --backend netns, and a --scenario other than upgrade");
    }
    if (scenarios.isEmpty() && defects.isEmpty()) {
      scenarios.addAll(List.of(Scenario.values()));
      scenarios.remove(Scenario.SMOKE);
      if (docker) {
        scenarios.remove(Scenario.UPGRADE);
      }
    }
    return new Options(docker, List.copyOf(scenarios), List.copyOf(defects), seed, runs,
        rounds > 0 ? rounds : soakDuration.isZero() ? 1 : SOAK_ROUNDS, rate, testRelease, soakDuration, output);
  }

  /**
   * Every scenario runs, even if that takes longer than a soak's duration. After that, a failure ends a soak, because a
   * cluster that cannot start would never accumulate time under load.
   */
  boolean needsAnotherRun(int finishedRuns, int failedRuns, Duration timeUnderLoad) {
    return finishedRuns < scenarios.size() * runs || (failedRuns == 0 && timeUnderLoad.compareTo(soakDuration) < 0);
  }

  String backend() {
    return docker ? "docker" : "netns";
  }

  static String toKebabCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String value(String option, Iterator<String> words) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return words.next();
  }

  private static <T> List<T> chooseAll(String option, String names, T[] choices) {
    return names.equals("all")
        ? List.of(choices)
        : Arrays.stream(names.split(",", -1)).map(name -> choose(option, name, choices)).toList();
  }

  private static <T> T choose(String option, String name, T[] choices) {
    return Arrays.stream(choices).filter(choice -> choice.toString().equals(name)).findFirst().orElseThrow(
        () -> new IllegalArgumentException(
            option + " must be one of " + Arrays.toString(choices) + ", not '" + name + "'"));
  }

  private static <N extends Number> N number(String option, String text, Function<String, N> parse, Number min,
      Number max) {
    String problem = "%s must be a %s from %s to %s, not '%s'".formatted(option,
        min instanceof Double ? "number" : "whole number", min, max, text);
    try {
      N number = parse.apply(text);
      if (number.doubleValue() >= min.doubleValue() && number.doubleValue() <= max.doubleValue()) {
        return number;
      }
      throw new IllegalArgumentException(problem);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(problem, e);
    }
  }
}
