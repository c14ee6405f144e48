package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** {@code spike bench rotation-debt}: the time of that report, with and without copies, and of opening an incident. */
final class RotationDebtCommand extends ReportingCommand {

  private static final int MAX_FILE_BYTES = 500_000;

  private int secrets;
  private int exposed;
  private int fileBytes;
  private String fileType = "";
  private boolean isQuick;
  private int repetitions;
  private @Nullable Path baseline;

  @Override
  public Command command() {
    return Command.named("rotation-debt", "", "Measure the rotation debt and an incident on a temporary cluster.",
        "Every secret has its own password, and half of them share a port. An identity that has lost access has read",
        "some secrets, and each of those has a copy. Compares 'spike audit rotation-debt' with its --no-copies",
        "form, and with 'spike incident open'.")
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(100000))
        .with(Flag.value("N", "number of secrets that were read (default: one in 100)", "--exposed"))
        .with(Flag.value("BYTES", "add a file of this size to each secret", "--file-size").withDefault(0))
        .with(Flag.value("TYPE", "pem, keystore (base64), properties, or mixed (default)", "--file-type"))
        .with(Flag.toggle("use one node, skip the warm-up run, and measure only the report with copies", "--quick"))
        .with(Flag.value("N", "number of runs of each form", "--times").withDefault(5))
        .with(Flag.value("FILE", "also measure the report with this 'spike' command of another version",
            BaselineLauncher.FLAG))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = given.number("--secrets");
    exposed = given.has("--exposed") ? given.number("--exposed") : Math.ceilDiv(secrets, 100);
    fileBytes = given.number("--file-size");
    fileType = given.value("--file-type", "mixed");
    isQuick = given.has("--quick");
    repetitions = given.number("--times");
    baseline = given.has(BaselineLauncher.FLAG) ? BaselineLauncher.require(given) : null;
    readJsonFlag(given);
    if (secrets <= 0 || repetitions <= 0)
      throw CommandException.usage((secrets <= 0 ? "--secrets" : "--times") + " must be positive.");
    if (exposed <= 0 || exposed > secrets)
      throw CommandException.usage("--exposed must be between 1 and --secrets.");
    if (!SecretFiles.TYPES.contains(fileType))
      throw CommandException.usage("--file-type must be one of " + String.join(", ", SecretFiles.TYPES) + ".");
    if (fileBytes < 0 || fileBytes > MAX_FILE_BYTES)
      throw CommandException.usage("--file-size must be between 0 and " + MAX_FILE_BYTES + ".");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    SecretFiles files = new SecretFiles(fileType, fileBytes);
    List<Series> baselines = new ArrayList<>();
    if (baseline != null) {
      try (Cluster cluster = start(baseline);
          LeakedSecrets data = new LeakedSecrets(cluster, secrets, exposed, files)) {
        write(data);
        baselines.add(measure("baseline", "baseline version", data, () -> data.listDebt(true)));
      }
    }
    Report measured;
    try (Cluster cluster = start(Bench.launcher());
        LeakedSecrets data = new LeakedSecrets(cluster, secrets, exposed, files)) {
      write(data);
      Series with = measure("copies", "with copies", data, () -> data.listDebt(true));
      String operation = "rotation-debt, " + secrets + " secrets";
      List<Series> results = new ArrayList<>(List.of(with));
      baselines.forEach(other -> out().printf(Locale.ROOT, "%s: median %.0f ms, baseline version %.0f ms, ratio %.2f%n",
          operation, medianMillis(with), medianMillis(other), medianMillis(with) / medianMillis(other)));
      if (!data.gaps().isEmpty())
        out().println("the report was incomplete: " + String.join(", ", data.gaps()));
      if (!isQuick) {
        Series without = measure("no-copies", "without copies", data, () -> data.listDebt(false));
        // Last, because the report also checks the items of incidents.
        Series incident = measure("incident", "incident", data, data::openIncident);
        Series reference = baselines.isEmpty() ? with : baselines.getFirst();
        baselines.addFirst(without);
        results.add(incident);
        out().printf(Locale.ROOT, "%s: median %.0f ms with copies, %.0f ms without, ratio %.2f%n", operation,
            medianMillis(with), medianMillis(without), medianMillis(with) / medianMillis(without));
        out().printf(Locale.ROOT, "incident open: median %.0f ms, rotation-debt (%s) %.0f ms, ratio %.2f%n",
            medianMillis(incident), reference.title(), medianMillis(reference),
            medianMillis(incident) / medianMillis(reference));
      } else if (baselines.isEmpty()) {
        out().printf(Locale.ROOT, "%s: median %.0f ms%n", operation, medianMillis(with));
      }
      measured = new Report(operation, cluster.description(), 0, 0, results, baselines);
      printErrors(measured);
    }
    return finish(measured);
  }

  private Cluster start(Path launcher) throws BenchException, InterruptedException {
    printProgress("starting a cluster with " + launcher);
    return TemporaryCluster.start(launcher, Bench.workDirectory(), isQuick ? 1 : TemporaryCluster.DEFAULT_NODES,
        List.of());
  }

  private void write(LeakedSecrets data) throws BenchException, InterruptedException {
    printProgress("writing " + secrets + " secrets");
    data.write();
  }

  private Series measure(String key, String title, LeakedSecrets data, IntSupplier report) {
    List<Round> rounds = new ArrayList<>();
    int warmUps = isQuick ? 0 : 1;
    for (int run = 0; run < warmUps + repetitions; run++) {
      data.discardCaches();
      long begin = System.nanoTime();
      int rows = report.getAsInt();
      Duration took = Duration.ofNanos(System.nanoTime() - begin);
      printProgress(title + ": " + rows + " rows in " + took.toMillis() + " ms");
      rounds.add(Round.ofSingleOperation(took));
    }
    return new Series(key, title, rounds.subList(warmUps, rounds.size()));
  }
}
