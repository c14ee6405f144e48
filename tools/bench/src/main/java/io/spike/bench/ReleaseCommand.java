package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh release}: the throughput of puts and gets, compared with another version of SPIKE. */
final class ReleaseCommand extends ReportingCommand {
  private static final String BASELINE_NAME = "Baseline";
  private static final String AT_LEAST = "--at-least";
  private static final List<KvWorkload> WORKLOADS = List.of(KvWorkload.PUT, KvWorkload.GET);
  private static final int VALUE_BYTES = 256;

  private @Nullable Path baseline;
  private int nodes;
  private int concurrency;
  private int warmUp;
  private int seconds;
  private int rounds;
  private int secrets;
  private double minRatio;

  @Override
  public Command command() {
    return Command.named("release", "", "Compare the throughput of puts and gets with that of another version.",
        "Starts a temporary cluster of each version, and measures them in alternating rounds.")
        .with(Flag.value("FILE", "the 'spike' command of the other version (required)", BaselineLauncher.FLAG))
        .with(Flag.value("X", "exit with 8 if puts or gets are below X times the other version's", AT_LEAST))
        .with(Flag.value("N", "number of nodes in each cluster", "--nodes").withDefault(TemporaryCluster.DEFAULT_NODES))
        .with(Flag.value("N", "number of clients", "--concurrency").withDefault(64))
        .with(Flag.value("N", "seconds of load on each cluster before the first round", "--warm-up").withDefault(240))
        .with(Flag.value("N", "seconds for which each workload is measured in a round", "--seconds").withDefault(10))
        .with(Flag.value("N", "number of rounds; the median is reported", "--rounds").withDefault(7))
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(10_000))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    nodes = requirePositiveFlag(given, "--nodes");
    concurrency = requirePositiveFlag(given, "--concurrency");
    warmUp = requirePositiveFlag(given, "--warm-up");
    seconds = requirePositiveFlag(given, "--seconds");
    rounds = requirePositiveFlag(given, "--rounds");
    secrets = requirePositiveFlag(given, "--secrets");
    minRatio = given.has(AT_LEAST) ? given.decimal(AT_LEAST) : 0;
    readJsonFlag(given);
    baseline = BaselineLauncher.require(given);
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    Report report = measure();
    boolean isReached = true;
    for (int i = 0; i < WORKLOADS.size(); i++) {
      Measurement ours = Measurement.of(report.series().get(i), Round::rate);
      Measurement theirs = Measurement.of(report.baselines().get(i), Round::rate);
      Measurement ratio = ours.dividedBy(theirs);
      out().printf(Locale.ROOT, "%s: %.0f/s, baseline version %.0f/s, ratio %s%n", WORKLOADS.get(i).title(concurrency),
          ours.value(), theirs.value(), ratio.formatWithRange());
      isReached &= ratio.value() >= minRatio;
    }
    printErrors(report);
    int status = finish(report);
    if (status != Bench.OK || isReached)
      return status;
    printProgress("throughput is below the " + AT_LEAST + " threshold");
    return Bench.THRESHOLD_MISSED;
  }

  private Report measure() throws BenchException, IOException, InterruptedException {
    printProgress("creating the clusters");
    try (KvCluster ours = SpikeKvCluster.createFrom(Bench.launcher(), SpikeKvCluster.NAME, nodes, VALUE_BYTES);
        KvCluster theirs = SpikeKvCluster.createFrom(Objects.requireNonNull(baseline), BASELINE_NAME, nodes,
            VALUE_BYTES)) {
      KvComparison comparison = new KvComparison(List.of(ours, theirs), WORKLOADS, secrets, concurrency,
          /* connecting= */ 0,
          Bench.workDirectory(), this::printProgress);
      List<Series> all = comparison.whenWarm(Duration.ofSeconds(warmUp),
          () -> comparison.measure(rounds, Duration.ofSeconds(seconds)));
      Map<Boolean, List<Series>> byVersion = all.stream().collect(Collectors
          .partitioningBy(series -> series.key().startsWith(BASELINE_NAME.toLowerCase(Locale.ROOT))));
      return new Report("Vault KV v2 requests", "(temporary)", VALUE_BYTES, byVersion.getOrDefault(false, List.of()),
          byVersion.getOrDefault(true, List.of()));
    }
  }
}
