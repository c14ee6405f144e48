package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code spike bench hanging-disk}: compares how long SPIKE and Vault accept no write when the leader's disk hangs. */
final class HangingDiskCommand extends ReportingCommand {
  private static final int NODES = 3;
  /** A watchdog thaws a disk after three minutes. */
  private static final int MAX_SECONDS = 120;
  private static final int VALUE_BYTES = 256;

  private int seconds;
  private int rounds;
  private @Nullable Path vault;

  @Override
  public Command command() {
    return Command
        .named("hanging-disk", "", "Freeze the leader's disk in SPIKE and in Vault, and measure how long writes pause.",
            "Requires root, to give each node a loop file system. Takes about five minutes.")
        .with(VaultProgram.flag())
        .with(Flag.value("N", "seconds for which the disk hangs, at most " + MAX_SECONDS, "--seconds").withDefault(30))
        .with(Flag.value("N", "number of rounds; the median is reported", "--rounds").withDefault(3))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = given.number("--seconds");
    rounds = given.number("--rounds");
    if (seconds < 1 || seconds > MAX_SECONDS) {
      throw CommandException.usage("--seconds must be from 1 to " + MAX_SECONDS + ", not " + seconds + ".");
    }
    if (rounds < 1) {
      throw CommandException.usage("--rounds must be at least 1, not " + rounds + ".");
    }
    vault = VaultProgram.find(given);
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    try {
      NodeDisks.requirePermission();
      printProgress(VaultProgram.describe(vault));
      try (SpikeKvCluster spike = SpikeKvCluster.create(NODES, false, VALUE_BYTES);
          VaultKvCluster other = vault == null
              ? null
              : new VaultKvCluster(vault, spike.createScratchDirectory("vault"), NODES, VALUE_BYTES)) {
        return finish(new Report("the leader's disk hangs", "(temporary)", VALUE_BYTES, 0, List.of(measure(spike)),
            other == null ? List.of() : List.of(measure(other))));
      }
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
  }

  private Series measure(VaultApiCluster cluster) throws BenchException, IOException, InterruptedException {
    List<Round> pauses = new ArrayList<>();
    try (NodeDisks disks = NodeDisks.mount(cluster)) {
      cluster.start();
      for (int round = 1; round <= rounds; round++) {
        Duration pause = new HangingLeader(cluster, disks).measurePause(Duration.ofSeconds(seconds));
        printProgress("%s, %d of %d: %d ms".formatted(cluster.name(), round, rounds, pause.toMillis()));
        pauses.add(Round.ofSingleOperation(pause));
      }
      cluster.stop();
    }
    Series series = new Series(cluster.name().toLowerCase(Locale.ROOT) + "-hanging-disk", cluster.name(), pauses);
    out().printf(Locale.ROOT, "%s: writes paused for %.1f s when the leader's disk hung for %d s%n", cluster.name(),
        medianMillis(series) / 1000, seconds);
    out().flush();
    return series;
  }
}
