package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** {@code spike bench backup}: the lag of continuous backup, and its cost in write throughput. */
final class BackupCommand extends ReportingCommand {

  private static final int VALUE_BYTES = 256;
  private static final Duration WARM_UP_PER_ROUND = Duration.ofMillis(500);
  private static final List<String> BUCKET_VARIABLES = List.of("SPIKE_NEXUS_BACKUP_CREDENTIALS",
      "SPIKE_NEXUS_BACKUP_REGION",
      "SPIKE_NEXUS_BACKUP_CA", "SPIKE_NEXUS_BACKUP_ADDRESSING");

  private final BenchmarkSecrets secrets = new BenchmarkSecrets(VALUE_BYTES);
  private int seconds;
  private int rounds;
  private int warmUp;
  private int concurrency;
  private int rate;
  private int lagSeconds;
  private String target = "";

  @Override
  public Command command() {
    return Command
        .named("backup", "", "Measure the lag of continuous backup, and its cost in write throughput.",
            "Starts a cluster with it and one without, and writes to them in alternating rounds. Then measures the time",
            "from each write's acknowledgment until the leader's status calls it safe.",
            "A bucket is reached with SPIKE_NEXUS_BACKUP_CREDENTIALS, _REGION, _CA and _ADDRESSING.")
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(5))
        .with(Flag.value("N", "rounds on each cluster; the median is reported", "--rounds").withDefault(6))
        .with(Flag.value("N", "seconds of warm-up, for both clusters at once", "--warm-up").withDefault(90))
        .with(Flag.value("N", "writes in flight during a round", "--concurrency").withDefault(64))
        .with(Flag.value("N", "writes per second while the lag is measured", "--rate").withDefault(100))
        .with(Flag.value("N", "duration of the lag measurement in seconds", "--lag-seconds").withDefault(30))
        .with(Flag.value("URL",
            "ship to this bucket or directory, and leave the objects there (default: a temporary directory)",
            "--target"))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = requirePositiveFlag(given, "--seconds");
    rounds = requirePositiveFlag(given, "--rounds");
    warmUp = requirePositiveFlag(given, "--warm-up");
    concurrency = requirePositiveFlag(given, "--concurrency");
    rate = requirePositiveFlag(given, "--rate");
    lagSeconds = requirePositiveFlag(given, "--lag-seconds");
    target = given.value("--target", "");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    printProgress("starting two clusters");
    Report report;
    // The temporary target is removed with the first cluster, which closes last.
    try (Cluster plain = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        Cluster shipping = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(),
            backupVariables(plain.directory()))) {
      printProgress("waiting for the first full backup");
      ShippingLag.awaitShipped(shipping, secrets);
      List<Series> throughput = measureThroughput(plain, shipping);
      printProgress("measuring the lag for " + lagSeconds + " s");
      try (ShippingLag lag = new ShippingLag(shipping)) {
        report = new Report("writes with continuous backup", shipping.description(), VALUE_BYTES, 0,
            List.of(throughput.getLast(),
                Series.of("lag", "shipping lag", lag.measure(secrets, rate, Duration.ofSeconds(lagSeconds)))),
            List.of(throughput.getFirst()));
      }
    }
    print(report);
    return finish(report);
  }

  private List<String> backupVariables(Path parent) throws IOException {
    List<String> variables = new ArrayList<>(List.of("SPIKE_BACKUP_CONTINUOUS=true", "SPIKE_NEXUS_BACKUP_TARGET="
        + (target.isEmpty() ? Files.createDirectory(parent.resolve("backups")).toAbsolutePath().toString() : target)));
    if (!target.isEmpty())
      BUCKET_VARIABLES.stream().filter(System.getenv()::containsKey)
          .forEach(name -> variables.add(name + "=" + System.getenv(name)));
    return variables;
  }

  private List<Series> measureThroughput(Cluster plain, Cluster shipping) throws BenchException, InterruptedException {
    try (SharedConnections toPlain = connect(plain); SharedConnections toShipping = connect(shipping)) {
      LoadGenerator.Operation without = () -> secrets.write(SecretAccess.overHttp(toPlain));
      LoadGenerator.Operation with = () -> secrets.write(SecretAccess.overHttp(toShipping));
      printProgress("warming up for " + warmUp + " s");
      // Both get the same number of writes, so that neither is further along in JIT compilation.
      Round warm = WarmUp.run(concurrency, Duration.ofSeconds(warmUp), 1, () -> {
        without.run();
        with.run();
      }, () -> Stream.concat(plain.processes(), shipping.processes()), this::printProgress);
      SystemUnderTest.Setup afterUploads = () -> {
        // Uploads that spill into the baseline's round would improve the ratio.
        ShippingLag.awaitShipped(shipping, secrets);
        return () -> {};
      };
      List<Series> series = AlternatingRunner.run(List.of(
          new SystemUnderTest("plain", "without continuous backup", without, plain::processes, plain.directory(),
              afterUploads, ""),
          new SystemUnderTest("shipping", "with continuous backup", with, shipping::processes, shipping.directory(),
              afterUploads, "")),
          concurrency, WARM_UP_PER_ROUND, Duration.ofSeconds(seconds), rounds, 0, this::printProgress);
      ShippingLag.awaitShipped(shipping, secrets);
      return List.of(series.getFirst(), series.getLast().withErrorsOf(warm));
    }
  }

  private static SharedConnections connect(Cluster cluster) throws BenchException {
    return new SharedConnections(cluster.settings(), () -> NodeClients.nodeAddresses(cluster.settings(), Target.LEADER),
        1);
  }

  private void print(Report report) {
    Series without = report.baselines().getFirst();
    Series with = report.series().getFirst();
    Round lag = report.series().getLast().median();
    out().printf(Locale.ROOT, "writes of %d-byte values, %d in flight, %d rounds; the target is %s%n", VALUE_BYTES,
        concurrency, rounds,
        target.isEmpty() ? "a temporary directory" : target);
    for (Series series : List.of(without, with)) {
      out().printf(Locale.ROOT, "%s: %.0f/s (%.0f - %.0f)%n", series.title(), series.median().rate(),
          series.lowestRate(), series.highestRate());
    }
    out().printf("throughput ratio: %s%n",
        Measurement.of(with, Round::rate).dividedBy(Measurement.of(without, Round::rate)).formatWithRange());
    out().printf(Locale.ROOT, "shipping lag of %d writes at %.0f/s: p50 %.0f ms, p99 %.0f ms, max %.0f ms%n",
        lag.completedCount(),
        lag.rate(), lag.latencyMillis(50), lag.latencyMillis(99), lag.latencyMillis(100));
    printErrors(report);
  }
}
