package io.spike.bench;

import io.spike.bench.Step.Outcome;
import io.spike.bench.Step.SharedClusterSession;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code spike bench all}: runs every scenario on fresh clusters. */
final class AllCommand extends BenchSubcommand {

  /** The JIT has nearly finished after this many warm-up periods; later steps continue the warm-up. */
  private static final int MAX_WARM_UP_PERIODS = 20;
  private int seconds;
  private int rounds;
  private int warmUp;
  private int largeStoreSecrets;
  private int leaderKills;

  private List<String> selectedStepNames = List.of();
  private @Nullable Path json;

  private final Map<String, Report> reports = new LinkedHashMap<>();
  private @Nullable SharedClusterSession shared;

  @Override
  public Command command() {
    return Command.named("all", "",
        "Run every benchmark on fresh clusters.\nTakes more than half an hour on two cores.")
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(4))
        .with(Flag
            .value("N", "rounds for the main steps; other steps run one round with a shorter warm-up",
                "--rounds")
            .withDefault(3))
        .with(Flag.value("N",
            "duration of a warm-up period in seconds; repeated up to " + MAX_WARM_UP_PERIODS
                + " times, or run once if an earlier step warmed up the same code",
            "--warm-up").withDefault(3))
        .with(Flag.value("N", "number of secrets in the steps that use a large store", "--many").withDefault(1000000))
        .with(Flag.value("N", "number of times to kill the leader", "--kills").withDefault(50))
        .with(Flag.value("STEP", "run only these comma-separated steps; an unknown name lists the valid ones", "--only")
            .commaSeparated())
        .with(Flag.value("FILE",
            "also write the results to a JSON file after each step, for 'spike bench compare'", "--json"));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = given.number("--seconds");
    rounds = given.number("--rounds");
    warmUp = given.number("--warm-up");
    largeStoreSecrets = given.number("--many");
    leaderKills = given.number("--kills");
    selectedStepNames = given.list("--only");
    json = outputFile(given, "--json");
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    List<Step> selected = selectSteps();
    Instant startTime = Instant.now();
    // Fail now, not after half an hour.
    writeJson(startTime);
    Progress progress = new Progress(selected);
    boolean succeeded = true;
    try {
      for (Step step : selected) {
        out().printf("%n%s%n%s: %s%n", progress.describeProgressAt(step), step.name(), step.title());
        out().flush();
        succeeded &= run(step);
        savePartialResults(startTime);
      }
    } finally {
      succeeded &= stopSharedCluster();
    }
    writeJson(startTime);
    out().printf("%nfinished after %s%n", progress);
    out().flush();
    return succeeded ? Bench.OK : Bench.FAILED;
  }

  private void writeJson(Instant startTime) throws BenchException {
    if (json != null)
      ReportJson.write(reports, startTime, json);
  }

  /** Saves the results so far, in case a later step does not finish. */
  private void savePartialResults(Instant startTime) {
    try {
      writeJson(startTime);
    } catch (BenchException e) {
      printError(e);
    }
  }

  private List<Step> selectSteps() throws CommandException {
    List<Step> all = new Steps(seconds, rounds, warmUp, largeStoreSecrets, leaderKills, out()).all();
    List<String> known = all.stream().map(Step::name).toList();
    for (String name : selectedStepNames) {
      if (!known.contains(name))
        throw CommandException.usage("--only " + name + " is not one of " + String.join(", ", known) + ".");
    }
    return selectedStepNames.isEmpty()
        ? all
        : all.stream().filter(step -> selectedStepNames.contains(step.name())).toList();
  }

  /** Whether the step succeeded; later steps run either way. */
  private boolean run(Step step) throws InterruptedException {
    try {
      if (!step.usesSharedCluster())
        stopSharedCluster();
      Outcome outcome = step.work().run(step.usesSharedCluster() ? sharedCluster() : null);
      if (outcome.report() != null)
        reports.put(step.name(), outcome.report());
      if (!outcome.succeeded())
        discardClusterIfUnhealthy();
      return outcome.succeeded();
    } catch (BenchException | RuntimeException e) {
      printError(e);
      discardClusterIfUnhealthy();
      return false;
    }
  }

  private SharedClusterSession sharedCluster() throws BenchException, InterruptedException {
    SharedClusterSession current = shared;
    if (current == null) {
      current = new SharedClusterSession(TemporaryCluster.start(Bench.launcher(), Bench.workDirectory()),
          new Session(MAX_WARM_UP_PERIODS));
      shared = current;
    }
    return current;
  }

  /** After a failure, discards the shared cluster unless it is still healthy. */
  private void discardClusterIfUnhealthy() throws InterruptedException {
    SharedClusterSession current = shared;
    if (current == null)
      return;
    try (SpikeClient client = SpikeClient.open(current.cluster().settings())) {
      ClusterHealth.await(client);
    } catch (BenchException | RuntimeException e) {
      printError(e);
      stopSharedCluster();
    }
  }

  /** Stops the shared cluster, if any; false on failure. */
  private boolean stopSharedCluster() {
    SharedClusterSession current = shared;
    shared = null;
    try {
      if (current != null)
        current.cluster().close();
      return true;
    } catch (BenchException | RuntimeException e) {
      printError(e);
      return false;
    }
  }

  private void printError(Exception e) {
    err().println("Error: " + (e instanceof BenchException ? e.getMessage() : e) + ".");
  }

  /** A run's progress, and the remaining time at the speed so far. */
  private static final class Progress {

    /** Smooths the time estimate, because one step says little about the others. */
    private static final double SMOOTHING_SECONDS = 120;
    private static final int SECONDS_PER_MINUTE = 60;

    private final List<Step> steps;
    private final long startTime = System.nanoTime();

    Progress(List<Step> steps) {
      this.steps = steps;
    }

    String describeProgressAt(Step step) {
      int at = steps.indexOf(step);
      double actualToExpectedRatio = (elapsedSeconds() + SMOOTHING_SECONDS)
          / (expectedSeconds(steps.subList(0, at)) + SMOOTHING_SECONDS);
      return "step %d of %d, after %s; about %d min remaining".formatted(at + 1, steps.size(), this,
          Math.max(1, Math
              .round(expectedSeconds(steps.subList(at, steps.size())) * actualToExpectedRatio / SECONDS_PER_MINUTE)));
    }

    private long elapsedSeconds() {
      return Duration.ofNanos(System.nanoTime() - startTime).toSeconds();
    }

    /** The elapsed time. */
    @Override
    public String toString() {
      return "%d:%02d min".formatted(elapsedSeconds() / SECONDS_PER_MINUTE, elapsedSeconds() % SECONDS_PER_MINUTE);
    }

    private static long expectedSeconds(List<Step> stepsToSum) {
      return stepsToSum.stream().mapToLong(step -> step.expectedDuration().toSeconds()).sum();
    }
  }
}
