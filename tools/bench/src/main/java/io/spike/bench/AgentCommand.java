package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh agent}: how soon {@code spike run} and Vault Agent deliver secrets, and the memory that they use. */
final class AgentCommand extends BenchSubcommand {

  private static final int FOLDER_SIZE = 200;
  /** This loads the node's classes, and both programs from disk. */
  private static final int WARM_UP_RUNS = 1;

  private @Nullable Path vault;
  private int repetitions;
  private Duration interval = Duration.ZERO;

  @Override
  public Command command() {
    return Command.named("agent", "", "Compare 'spike run' with Vault Agent.",
        "Measures the start, the time until a change reaches a file, and the memory while watching. Requires Linux.")
        .with(Flag.value("N", "number of timed starts of each program", "--times").withDefault(3))
        .with(Flag.value("N", "Vault Agent's polling interval in seconds, over which the changes are spread",
            "--interval").withDefault((int) VaultAgent.DEFAULT_INTERVAL.toSeconds()))
        .with(VaultProgram.flag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    repetitions = requirePositiveFlag(given, "--times");
    interval = Duration.ofSeconds(requirePositiveFlag(given, "--interval"));
    vault = VaultProgram.find(given);
  }

  @Override
  public int call() throws BenchException, IOException, InterruptedException {
    if (ResourceUsage.anonymousBytes(ProcessHandle.current()) == 0) {
      throw new BenchException("this system does not report the memory of processes in /proc; use Linux");
    }
    printProgress(VaultProgram.describe(vault));
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(), 1, List.of())) {
      SpikeRun spike = SpikeRun.prepare(cluster);
      if (vault == null) {
        compare(List.of(spike));
        return Bench.OK;
      }
      Path directory = Files.createDirectory(cluster.directory().resolve("vault"));
      try (VaultDevServer server = new VaultDevServer(vault, directory)) {
        compare(List.of(spike, VaultAgent.prepare(vault, server, directory, interval)));
      }
      return Bench.OK;
    }
  }

  private void compare(List<DeliveryProgram> programs) throws BenchException, IOException, InterruptedException {
    printRow("start with 1 secret, in ms", timeStarts(programs, new SecretFile("single", 1)));
    printRow("start with " + FOLDER_SIZE + " secrets, in ms",
        timeStarts(programs, new SecretFile("folder", FOLDER_SIZE)));
    printLoad();
    printProgress("watching for up to " + interval.toSeconds() + " s");
    List<WatchTrial> trials = WatchTrial.run(programs, interval);
    printRow("from a change to the file, in ms", trials.stream().map(WatchTrial::delayMillis).toList());
    printRow("resident memory (RSS) in MiB", trials.stream().map(WatchTrial::residentMebibytes).toList());
    printRow("anonymous memory in MiB", trials.stream().map(WatchTrial::anonymousMebibytes).toList());
    printLoad();
  }

  /** The programs take turns, so that other load on the machine affects them equally. */
  private List<Measurement> timeStarts(List<DeliveryProgram> programs, SecretFile file)
      throws BenchException, IOException, InterruptedException {
    List<List<Double>> millis = new ArrayList<>();
    for (DeliveryProgram program : programs) {
      file.store(program.store(), "first");
      millis.add(new ArrayList<>());
    }
    for (int run = 0; run < WARM_UP_RUNS + repetitions; run++) {
      for (int i = 0; i < programs.size(); i++) {
        millis.get(i).add(timeStart(programs.get(i), file).toNanos() / 1e6);
      }
    }
    return millis.stream().map(runs -> Measurement.medianOf(runs.subList(WARM_UP_RUNS, runs.size()))).toList();
  }

  private static Duration timeStart(DeliveryProgram program, SecretFile file)
      throws BenchException, IOException, InterruptedException {
    Path written = file.in(program.directory());
    Files.deleteIfExists(written);
    Duration time = TimedCommand.run(program.command(List.of(file), /* watch= */ false), program.name());
    if (!Files.exists(written) || !Files.readString(written).equals(file.content("first"))) {
      throw new BenchException(program.name() + " exited without writing the secrets to " + written);
    }
    return time;
  }

  /** @param figures of SPIKE and, if it runs, Vault Agent */
  private void printRow(String title, List<Measurement> figures) {
    Measurement own = figures.getFirst();
    out().println(title + ":");
    out().println("  spike run: median " + own.formatWithRange());
    if (figures.size() > 1) {
      Measurement other = figures.getLast();
      out().println("  Vault Agent: median " + other.formatWithRange());
      out().printf(Locale.ROOT, "  Vault Agent / spike run: %.2f for the medians, %.2f for the worst%n",
          other.value() / own.value(), other.highest() / own.highest());
    }
  }

  private void printLoad() {
    out().printf(Locale.ROOT, "load average: %.1f on %d CPUs%n",
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
        Runtime.getRuntime().availableProcessors());
  }
}
