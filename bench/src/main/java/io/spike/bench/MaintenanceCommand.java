package io.spike.bench;

import io.spike.api.LogEntry;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code spike bench maintenance}: the disk writes of an erasure, and the time of a backup, in a large store. */
final class MaintenanceCommand extends ReportingCommand {
  private static final int GROWTH_FACTOR = 10;
  private static final double BYTES_PER_MIB = 1 << 20;
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(2);
  private static final long QUIET_BYTES = 4L << 20;

  private int secrets;
  private int valueBytes;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("maintenance", "", "Measure erasure and backup in a large store, on a temporary cluster.",
        "Compares the disk writes for erasing one version with those in a store a tenth the size, and the time of",
        "'backup save' with that of 'backup inspect'. Counts all writes to the disk, so keep the machine idle.")
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(250000))
        .with(Flag.value("N", "size of each value", "--value-bytes").withDefault(4000))
        .with(Flag.value("N", "number of erasures at each size, and of backups", "--times").withDefault(3))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = requirePositiveFlag(given, "--secrets");
    valueBytes = requirePositiveFlag(given, "--value-bytes");
    repetitions = requirePositiveFlag(given, "--times");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    try (
        Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(),
            List.of("SPIKE_NEXUS_ERASURE_INTERVAL=1s"));
        SpikeClient client = SpikeClient.open(cluster.settings());
        StoreFiller filler = new StoreFiller(cluster, valueBytes)) {
      Series small = measureErasures(cluster, client, filler, "erasure-small", secrets / GROWTH_FACTOR);
      Series large = measureErasures(cluster, client, filler, "erasure", secrets);
      out().printf(Locale.ROOT, "erasure, MiB written by all nodes: %s with %s, %s with %s, ratio %s%n",
          mibWritten(large).formatWithRange(), large.title(), mibWritten(small).formatWithRange(), small.title(),
          mibWritten(large).dividedBy(mibWritten(small)).formatWithRange());

      File file = cluster.directory().resolve("spike.backup").toFile();
      Series save = measureBackup(cluster, "save", file);
      Series inspect = measureBackup(cluster, "inspect", file);
      out().printf(Locale.ROOT, "backup of %.0f MiB: save median %.0f ms, inspect %.0f ms, ratio %.2f%n",
          file.length() / BYTES_PER_MIB, medianMillis(save), medianMillis(inspect),
          medianMillis(save) / medianMillis(inspect));
      return finish(new Report("maintenance", cluster.description(), valueBytes, 0, List.of(large, save),
          List.of(small, inspect)));
    }
  }

  private Series measureErasures(Cluster cluster, SpikeClient client, StoreFiller filler, String key, int total)
      throws BenchException, InterruptedException {
    printProgress("writing up to " + total + " secrets");
    // Spreads the versions to destroy over the store's files.
    for (int i = 0; i < repetitions; i++) {
      StoreFiller.put(client, key + "/" + i, "small");
      filler.fillTo((int) ((i + 1L) * total / repetitions));
    }
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < repetitions; i++) {
      rounds.add(erase(cluster, client, key + "/" + i));
    }
    return new Series(key, total + " secrets", rounds);
  }

  private Round erase(Cluster cluster, SpikeClient client, String path) throws BenchException, InterruptedException {
    awaitQuietDisk(cluster);
    long before = client.log(1, 1, "").newest();
    ResourceUsage.Meter meter = meter(cluster);
    long begin = System.nanoTime();
    client.destroy(path, List.of(1L));
    ClusterHealth.await("all nodes have erased the version",
        () -> client.log(before + 1, 0, "NodeErased")
            .entries().stream().map(LogEntry::stream).distinct().count() == TemporaryCluster.DEFAULT_NODES);
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    // Includes the compactions that the erasure has caused.
    awaitQuietDisk(cluster);
    ResourceUsage usage = read(meter);
    printProgress("erased in " + took.toMillis() + " ms, with " + (usage.diskBytesWritten() >> 20) + " MiB written");
    return Round.ofSingleOperation(took).withUsage(usage);
  }

  private static void awaitQuietDisk(Cluster cluster) throws BenchException, InterruptedException {
    for (int attempt = 0; attempt < 60; attempt++) {
      ResourceUsage.Meter meter = meter(cluster);
      Thread.sleep(QUIET_PERIOD);
      if (read(meter).diskBytesWritten() < QUIET_BYTES)
        return;
    }
    throw new BenchException("the disk stays busy; stop other programs that write to it");
  }

  private static ResourceUsage.Meter meter(Cluster cluster) {
    return new ResourceUsage.Meter(cluster.processes(), cluster.directory());
  }

  private static ResourceUsage read(ResourceUsage.Meter meter) throws BenchException {
    return meter.read().filter(usage -> usage.diskBytesWritten() >= 0).orElseThrow(
        () -> new BenchException(
            "this system does not count the disk's writes; use a checkout on a local Linux block device"));
  }

  private static Measurement mibWritten(Series erasures) {
    return Measurement.of(erasures, round -> round.usage().orElseThrow().diskBytesWritten() / BYTES_PER_MIB);
  }

  private Series measureBackup(Cluster cluster, String verb, File file) throws BenchException, InterruptedException {
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < repetitions; i++) {
      Duration took = TimedCommand.run(cluster, "operator", "backup", verb, file.toString());
      printProgress("backup " + verb + " took " + took.toMillis() + " ms");
      rounds.add(Round.ofSingleOperation(took));
    }
    return new Series(verb, "backup " + verb, rounds);
  }
}
