package io.spike.bench;

import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
import io.spike.bench.growth.AcceleratedRun;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code spike bench growth}: the disk space that polling takes with log compaction, and whether it levels off. */
final class GrowthCommand extends BenchSubcommand {

  private final WorkDirectory workDirectory;
  private int seconds;
  private int logins;
  private long sizeLimit;
  private int periods;
  private int rounds;
  private @Nullable Path plot;

  GrowthCommand(WorkDirectory workDirectory) {
    this.workDirectory = workDirectory;
  }

  @Override
  public Command command() {
    return Command.named("growth", "", "Measure how the audit log grows under 30 reads a second over 20 tenants.",
        "Runs the load on a new cluster. Then takes one store through several retention periods with an",
        "accelerated clock, with a size limit (also at feature level 5, to compare) and with retention by age.")
        .with(
            Flag.value("N", "duration of the load on the cluster in seconds; 0 skips it", "--seconds").withDefault(60))
        .with(Flag.value("N", "cycles of each of two AppRole loads, on another cluster; 0 skips them", "--logins")
            .withDefault(2000))
        .with(Flag.value("MIB", "size limit; the reads that fill it are one period", "--size-limit").withDefault(4))
        .with(Flag.value("N", "number of retention periods; 0 skips them", "--periods").withDefault(10))
        .with(Flag.value("N", "rounds of restart, catch-up and backup; the median is reported", "--rounds")
            .withDefault(9))
        .with(Flag.value("FILE", "write a plot of the disk use to this SVG file", "--plot"));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = given.number("--seconds");
    logins = given.number("--logins");
    sizeLimit = (long) requirePositiveFlag(given, "--size-limit") << 20;
    periods = given.number("--periods");
    rounds = requirePositiveFlag(given, "--rounds");
    plot = outputFile(given, "--plot");
    if (seconds < 0)
      throw CommandException.usage("--seconds must not be negative.");
    if (logins < 0)
      throw CommandException.usage("--logins must not be negative.");
    boolean isClusterOnly = periods == 0 && (seconds > 0 || logins > 0) && plot == null;
    if (!isClusterOnly && periods <= AcceleratedRun.PERIODS_BEFORE_PLATEAU)
      throw CommandException.usage("--periods must be more than " + AcceleratedRun.PERIODS_BEFORE_PLATEAU
          + ", or 0 to measure only the cluster, without --plot.");
  }

  @Override
  public int call() throws Exception {
    if (seconds > 0) {
      printProgress("starting a cluster");
      try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory())) {
        printProgress("reading for " + seconds + " s");
        ClusterGrowth growth = ClusterGrowth.measure(cluster, sizeLimit, seconds);
        out().printf(Locale.ROOT, "cluster: %.1f reads per second; per read, %.3f entries and %.0f bytes of a backup%n",
            growth.readsPerSecond(), growth.entriesPerRead(), growth.backupBytesPerRead());
        out().printf(Locale.ROOT, "cluster: %.1f checkpoints per minute%n", growth.checkpointsPerMinute());
      }
    }
    if (logins > 0) {
      measureLogins();
    }
    if (periods > 0) {
      AcceleratedRun.Curves curves = new AcceleratedRun(workDirectory, sizeLimit, periods, out(), this::printProgress)
          .run(rounds);
      if (plot != null) {
        Files.writeString(plot, LinePlot.drawSteps("MiB of store and audit index, by retention period",
            List.of(new LinePlot.Line("By size", curves.bySize()), new LinePlot.Line("By age", curves.byAge()),
                new LinePlot.Line("Tiles", curves.tiles()))));
      }
    }
    return Bench.OK;
  }

  private void measureLogins() throws Exception {
    printProgress("starting a cluster for logins");
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        SpikeClient admin = SpikeClient.open(cluster.settings())) {
      LoginGrowth growth = new LoginGrowth(cluster, admin);
      printProgress("running each load, and waiting " + LoginGrowth.SETTLE_TIME.toSeconds() + " s after it");
      out().printf(Locale.ROOT, "login, read and revocation: %.0f bytes of a backup%n",
          growth.bytesPerRevokedToken(logins));
      out().printf(Locale.ROOT, "single-use secret ID: %.0f bytes of a backup%n", growth.bytesPerSecretId(logins));
    }
  }
}
