package io.spike.bench;

import io.spike.bench.alone.SyntheticBackups;
import io.spike.bench.command.Programs;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code bench.sh restore}: a restore that replays increments, compared with one of a full backup. */
final class RestoreCommand extends ReportingCommand {
  private static final int VALUE_BYTES = 256;
  private static final String CHAIN_FOLDER = "/chain";
  private static final String FULL_FOLDER = "/full";

  private int secrets;
  private int increments;
  private int delayMillis;
  private int repetitions;
  private boolean isDryRun;

  @Override
  public Command command() {
    return Command.named("restore", "", "Compare restoring a day of increments with a full backup of the same state.",
        "Times 'spike operator backup restore --from' from a temporary bucket into an empty temporary cluster.",
        "A day has up to 43200 increments with constant changes, and about 1600 with only reads.",
        "Requires 'minio' on PATH.")
        .with(Flag.value("N", "number of secrets before the first increment", "--secrets").withDefault(10_000))
        .with(Flag.value("N", "number of increments, each with one write", "--increments").withDefault(43_200))
        .with(Flag.value("MS", "round-trip time to the bucket, in milliseconds", "--delay").withDefault(20))
        .with(Flag.value("N", "number of restores of each kind; the median is reported", "--times").withDefault(3))
        .with(Flag.toggle("time only the download and verification, without a cluster", "--dry-run"))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = requirePositiveFlag(given, "--secrets");
    increments = requirePositiveFlag(given, "--increments");
    delayMillis = requirePositiveFlag(given, "--delay");
    repetitions = requirePositiveFlag(given, "--times");
    isDryRun = given.has("--dry-run");
    readJsonFlag(given);
    if (Programs.onPath("minio").isEmpty())
      throw CommandException.usage("this benchmark requires 'minio' on PATH.");
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    List<Round> chainRounds = new ArrayList<>();
    List<Round> fullRounds = new ArrayList<>();
    try (TemporaryBucket bucket = new TemporaryBucket(Bench.workDirectory())) {
      String position = fill(bucket);
      for (int i = 0; i < repetitions; i++) {
        fullRounds.add(restore(bucket, FULL_FOLDER, position));
        chainRounds.add(restore(bucket, CHAIN_FOLDER, position));
      }
    }
    Series chain = new Series("restore-increments", secrets + " secrets and " + increments + " increments",
        chainRounds);
    Series full = new Series("restore-full", "full backup", fullRounds);
    String operation = (isDryRun ? "dry run" : "restore") + " from a bucket " + delayMillis + " ms away";
    out().printf(Locale.ROOT, "%s, %s: median %.0f ms; %s: median %.0f ms; ratio %s%n", operation, chain.title(),
        medianMillis(chain), full.title(), medianMillis(full), millis(chain).dividedBy(millis(full)).formatWithRange());
    return finish(new Report(operation, "(temporary)", VALUE_BYTES, List.of(chain), List.of(full)));
  }

  private static Measurement millis(Series restores) {
    return Measurement.of(restores, round -> round.latencyMillis(100));
  }

  /** Returns the log position that both folders reach. */
  private String fill(TemporaryBucket bucket) throws BenchException, IOException, InterruptedException {
    printProgress("uploading " + secrets + " secrets and " + increments + " increments");
    try (SyntheticBackups backups = new SyntheticBackups(bucket.directory(), bucket.environment(), secrets,
        VALUE_BYTES)) {
      ClusterHealth.await("MinIO responds", () -> backups.isReachable(bucket.url()));
      backups.uploadFullBackup(bucket.url() + CHAIN_FOLDER);
      backups.uploadIncrements(bucket.url() + CHAIN_FOLDER, increments);
      return backups.uploadFullBackup(bucket.url() + FULL_FOLDER);
    }
  }

  private Round restore(TemporaryBucket bucket, String folder, String position)
      throws BenchException, IOException, InterruptedException {
    try (DelayedNetwork network = new DelayedNetwork(Duration.ofMillis(delayMillis));
        Cluster cluster = isDryRun ? null : TemporaryCluster.startEmpty(Bench.launcher(), Bench.workDirectory())) {
      ProcessBuilder command = TimedCommand.isolated(bucket.directory(), "operator", "backup", "restore", "--from",
          bucket.urlThrough(network) + folder, "--temp-dir", bucket.directory().toString(),
          isDryRun ? "--dry-run" : "--yes");
      command.environment().putAll(bucket.environment());
      if (cluster != null) {
        DevFile dev = cluster.devFile().orElseThrow();
        try (ControlClient control = ControlClient.connect(dev)) {
          command.environment().putAll(Map.of("SPIKE_ADDR", String.join(",", dev.addresses()), "SPIFFE_ENDPOINT_SOCKET",
              control.request("as", "spiffe://" + dev.trustRoot() + "/spike/pilot/role/restore").getFirst()
                  .getFirst()));
          return time(command, position, network);
        } catch (DevException e) {
          throw new BenchException("cannot get an identity with the restore role: " + e.getMessage(), e);
        }
      }
      return time(command, position, network);
    }
  }

  private Round time(ProcessBuilder command, String position, DelayedNetwork network)
      throws BenchException, IOException, InterruptedException {
    long begin = System.nanoTime();
    Process process = command.redirectErrorStream(true).start();
    String output = process.inputReader().readAllAsString();
    if (process.waitFor() != 0 || !output.contains("position " + position + "."))
      throw new BenchException("the restore did not reach position " + position + ":\n" + output.strip());
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    printProgress("restored in " + took.toMillis() + " ms; connections to the bucket: " + network.connectionCount());
    return Round.ofSingleOperation(took);
  }
}
