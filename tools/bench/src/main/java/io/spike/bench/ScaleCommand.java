package io.spike.bench;

import io.spike.bench.ScaleRun.Result;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh scale}: how the time of each command and console page grows with the stored data. */
final class ScaleCommand extends BenchSubcommand {

  private static final int MIN_SECRETS = 2000;
  private static final int MAX_GROWTH = 12;
  private static final int MAX_SECONDS = 10;

  private int secrets;
  private int seed;
  private Pattern only = Pattern.compile("");
  private @Nullable Path baseline;

  @Override
  public Command command() {
    return Command.named("scale", "", "Time each command and console page with a tenth of the secrets, and with all.",
        "Exits with 8 if a step grows more than " + MAX_GROWTH + " times, or takes over " + MAX_SECONDS
            + " seconds. Requires Linux.")
        .with(Flag.value("N", "secrets of the larger organization", "--secrets").withDefault(20_000))
        .with(Flag.value("N", "seed of the data", "--seed").withDefault(1))
        .with(Flag.value("REGEX", "run only the steps of scale-steps.txt whose text or tags match", "--only"))
        .with(Flag.value("FILE", "also time the folder commands of this 'spike' command", BaselineLauncher.FLAG));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = given.number("--secrets");
    if (secrets < MIN_SECRETS)
      throw CommandException.usage("--secrets must be at least " + MIN_SECRETS + ".");
    seed = given.number("--seed");
    only = Pattern.compile(given.value("--only", ""));
    baseline = given.has(BaselineLauncher.FLAG) ? BaselineLauncher.require(given) : null;
  }

  @Override
  public int call() throws Exception {
    List<ScaleStep> all = ScaleStep.all();
    List<ScaleStep> steps = all.stream().filter(step -> step.has("setup") || only.matcher(step.toString()).find())
        .toList();
    if (steps.stream().allMatch(step -> step.has("setup")))
      throw CommandException.usage("--only matches no step of scale-steps.txt.");
    List<Result> large = run(Bench.launcher(), secrets, steps);
    printRatios(steps, large);
    List<Result> small = run(Bench.launcher(), secrets / 10, steps);
    List<Result> results = new ArrayList<>(small);
    results.addAll(large);
    boolean isMissed = printGrowth(steps, small, large);
    if (baseline != null) {
      List<ScaleStep> compared = steps.stream().filter(step -> step.has("baseline")).toList();
      List<Result> before = run(baseline, secrets, compared);
      results.addAll(before);
      out().printf(Locale.ROOT, "%n%-64s %-22s %-22s %s%n", "Seconds: elapsed, node CPU, CLI CPU", "baseline",
          "this version", "speedup");
      for (int i = 0; i < compared.size(); i++) {
        Result now = large.get(steps.indexOf(compared.get(i)));
        if (!compared.get(i).has("setup"))
          out().printf(Locale.ROOT, "%-64.64s %s %s %6.1f%n", compared.get(i).title(), cells(before.get(i)), cells(now),
              before.get(i).elapsed() / now.elapsed());
      }
    }
    long failures = results.stream().filter(result -> !result.failure().isEmpty()).count();
    if (failures > 0)
      throw new BenchException("the figures are not valid, because steps failed: " + failures);
    return isMissed ? Bench.THRESHOLD_MISSED : Bench.OK;
  }

  private List<Result> run(Path launcher, int size, List<ScaleStep> steps) throws Exception {
    printProgress("storing " + size + " secrets with " + launcher);
    try (TemporaryCluster cluster = TemporaryCluster.start(launcher, Bench.workDirectory(), 1, List.of())) {
      ScaleRun run = new ScaleRun(cluster, launcher, new Organization(size, seed));
      List<Result> results = new ArrayList<>();
      for (ScaleStep step : steps) {
        Result result = run.run(step);
        printProgress(cells(result) + " " + step.title() + (result.failure().isEmpty() ? "" : " FAILED: ")
            + result.failure());
        results.add(result);
      }
      return results;
    }
  }

  /** Returns whether any step is over a limit. */
  private boolean printGrowth(List<ScaleStep> steps, List<Result> small, List<Result> large) {
    out().printf(Locale.ROOT, "%-64s %-22s %-22s %s%n", "Seconds: elapsed, node CPU, CLI CPU",
        secrets / 10 + " secrets",
        secrets + " secrets", "growth");
    boolean isMissed = false;
    for (int i = 0; i < steps.size(); i++) {
      ScaleStep step = steps.get(i);
      double growth = large.get(i).elapsed() / small.get(i).elapsed();
      String marks = (growth > MAX_GROWTH ? " GROWS" : "")
          + (large.get(i).elapsed() > MAX_SECONDS && !step.has("full") ? " SLOW" : "");
      if (!step.has("setup")) {
        isMissed |= !marks.isEmpty();
        out().printf(Locale.ROOT, "%-64.64s %s %s %6.1f%s%n", step.title(), cells(small.get(i)), cells(large.get(i)),
            growth, marks);
      }
    }
    return isMissed;
  }

  private void printRatios(List<ScaleStep> steps, List<Result> results) {
    double withoutIncidents = Double.NaN;
    for (int i = 0; i < steps.size(); i++) {
      ScaleStep step = steps.get(i);
      Result result = results.get(i);
      if (step.has("no-incidents"))
        withoutIncidents = result.elapsed();
      if (step.has("incidents"))
        out().printf(Locale.ROOT, "%s: %.2f s with open incidents, %.2f s without, ratio %.1f%n", step.title(),
            result.elapsed(),
            withoutIncidents, result.elapsed() / withoutIncidents);
      if (result.worst() > 0)
        out().printf(Locale.ROOT, "%.64s: another client's worst %s took %.3f s, usually %.3f s, ratio %.1f%n",
            step.title(),
            step.has("reader") ? "read" : "write", result.worst(), result.usualWorst(),
            result.worst() / result.usualWorst());
    }
  }

  private static String cells(Result result) {
    return String.format(Locale.ROOT, "%6.2f %6.2f %6.2f %s", result.elapsed(), result.nodeCpu(), result.cliCpu(),
        result.failure().isEmpty() ? " " : "!");
  }
}
