package io.spike.bench;

import io.spike.bench.command.Programs;
import io.spike.bench.etcd.Etcd;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code spike bench vault}: compares SPIKE with Vault, and optionally etcd, shortly after a restart. */
final class VaultCommand extends ReportingCommand {

  private static final int CONCURRENCY = 64;

  private int concurrency;
  private int seconds;
  private int warmUp;
  private int rounds;
  private int secrets;
  private int valueBytes;
  private int plotSeconds;
  private @Nullable Path vault;
  private boolean etcd;
  private @Nullable Path plot;

  @Override
  public Command command() {
    return Command.named("vault", "",
        "Compare SPIKE with Vault shortly after a restart: three nodes each, TLS and auditing on.",
        "Takes more than ten minutes.")
        .with(Flag.value("FILE",
            "the 'vault' or 'bao' binary (default: 'vault' on PATH; without it, only SPIKE is measured)",
            "--against"))
        .with(Flag.toggle("also measure etcd, which must be on PATH", "--etcd"))
        .with(Flag.value("N", "number of clients in the concurrent put and get workloads", "--concurrency")
            .withDefault(CONCURRENCY))
        .with(Flag.value("N", "seconds of load between a restart and the measurement", "--warm-up").withDefault(40))
        .with(Flag.value("N", "seconds for which each workload is measured in a round", "--seconds").withDefault(10))
        .with(
            Flag.value("N", "number of rounds, each with a restart; the median is reported", "--rounds").withDefault(3))
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(10_000))
        .with(Flag.value("N", "size of a value in bytes", "--value-bytes").withDefault(256))
        .with(Flag.value("FILE", "also plot the throughput of SPIKE and Vault after another restart, as SVG", "--plot"))
        .with(Flag.value("N", "length of the plot in seconds", "--plot-seconds").withDefault(300))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    concurrency = requireAtLeast(1, given, "--concurrency");
    seconds = requireAtLeast(1, given, "--seconds");
    warmUp = requireAtLeast(0, given, "--warm-up");
    rounds = requireAtLeast(1, given, "--rounds");
    secrets = requireAtLeast(1, given, "--secrets");
    valueBytes = requireAtLeast(0, given, "--value-bytes");
    plotSeconds = requireAtLeast(1, given, "--plot-seconds");
    plot = outputFile(given, "--plot");
    readJsonFlag(given);
    Path givenPath = given.file("--against");
    vault = givenPath == null ? Programs.onPath("vault").orElse(null) : resolveProgram(givenPath);
    etcd = given.has("--etcd");
    if (etcd && Etcd.findProgram().isEmpty()) {
      throw CommandException.usage("--etcd requires etcd on PATH.");
    }
  }

  /** Like a shell, looks up a name without a directory on PATH. */
  private static Path resolveProgram(Path givenPath) throws CommandException {
    return (givenPath.getParent() == null
        ? Programs.onPath(givenPath.toString())
        : Optional.of(givenPath).filter(Files::isExecutable))
        .orElseThrow(
            () -> CommandException
                .usage("--against " + givenPath + " is not an executable file or a program on PATH."));
  }

  private static int requireAtLeast(int minimum, ParsedArguments given, String flag) throws CommandException {
    int number = given.number(flag);
    if (number < minimum) {
      throw CommandException.usage(flag + " must be at least " + minimum + ", not " + number + ".");
    }
    return number;
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    if (vault == null) {
      printProgress("measuring only SPIKE: 'vault' is not on PATH; name it with --against");
    }
    try {
      if (vault != null) {
        printProgress("comparing with " + VaultKvCluster.version(vault));
      }
      printProgress("creating the clusters");
      try (SpikeKvCluster spike = SpikeKvCluster.create(valueBytes);
          KvCluster vaultCluster = vault == null
              ? null
              : new VaultKvCluster(vault, spike.createScratchDirectory("vault"), valueBytes);
          KvCluster etcdCluster = etcd
              ? EtcdKvCluster.create(spike.createScratchDirectory("etcd"), valueBytes, 1)
              : null) {
        if (etcdCluster != null) {
          etcdCluster.stop();
        }
        return compare(Stream.of(spike, vaultCluster, etcdCluster).filter(Objects::nonNull).toList());
      }
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
  }

  private int compare(List<KvCluster> clusters) throws BenchException, IOException, InterruptedException {
    RestartComparison comparison = new RestartComparison(clusters, secrets, concurrency, Bench.workDirectory(),
        this::printProgress);
    comparison.seed();
    List<Series> all = comparison.measureRounds(rounds, Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds));
    // The first round begins with SPIKE.
    int spikeSeriesCount = KvWorkload.values().length;
    Report report = new Report("Vault KV v2 requests after a restart", "(temporary)", valueBytes, 0,
        all.subList(0, spikeSeriesCount), all.subList(spikeSeriesCount, all.size()));
    out().print(new ComparisonTable(report, clusters.stream().map(KvCluster::name).toList(), concurrency).text());
    printErrors(report);
    int status = finish(report);
    if (plot != null) {
      Files.writeString(plot, LinePlot.draw(
          "Requests per second after a restart: " + concurrency + " clients, nine gets to one put",
          RestartComparison.PLOT_INTERVAL,
          comparison.measureTimelines(clusters.stream().filter(cluster -> !(cluster instanceof EtcdKvCluster)).toList(),
              Duration.ofSeconds(plotSeconds))));
    }
    return status;
  }
}
