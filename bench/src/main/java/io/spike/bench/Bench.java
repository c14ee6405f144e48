package io.spike.bench;

import io.spike.api.BuildVersion;
import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.audit.AuditCommand;
import io.spike.bench.command.BenchSubcommand;
import io.spike.bench.micro.MicroCommand;
import io.spike.bench.policy.PolicyCommand;
import io.spike.bench.replay.ReplayCommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.line.Parser;
import io.spike.cli.line.Usage;
import io.spike.client.SpikeException;
import io.spike.dev.Trees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;

/**
 * {@code spike bench}: throughput and latency of a cluster and of its disk. Exits with 0, with 1 for a usage error, or
 * with 2 if an operation failed or nothing could be measured.
 */
public final class Bench {

  /** Completed without errors. */
  static final int OK = 0;
  static final int USAGE_ERROR = 1;
  /** Some operation failed, or nothing could be measured. */
  static final int FAILED = 2;
  /** Exit status when a result violates a threshold, such as {@code --at-least}. */
  static final int THRESHOLD_MISSED = 8;

  private static final String HELP = "--help";
  private static final String VERSION = "--version";

  private Bench() {}

  /** Takes the arguments after {@code bench}; ends the process. */
  public static void main(String[] args) {
    // Silence Ratis' Netty, which logs through java.util.logging.
    LogManager.getLogManager().reset();
    System
        .exit(run(allCommands(), List.of(args), new PrintWriter(System.out, true), new PrintWriter(System.err, true)));
  }

  /** New single-use instances of all commands. */
  static List<BenchSubcommand> allCommands() {
    List<BenchSubcommand> all = new ArrayList<>(List.of(new VaultCommand(), new CliCommand(), new IdleCommand()));
    for (Scenario scenario : Scenario.values()) {
      all.add(new ScenarioCommand(scenario));
    }
    all.addAll(List.of(new AllCommand(), new FailoverCommand(), new HangingDiskCommand(), new DuringCommand(),
        new BaselineCommand(),
        new CompareCommand(),
        new TenantsCommand(), new RotationDebtCommand(), new ClosedIncidentsCommand(), new NoisyNeighborCommand(),
        new FollowerCommand(),
        new SyncCommand(), new BackupCommand(), new ConfigPlanCommand(), new RecoveryCommand(),
        new RestoreCommand(), new ReleaseCommand(),
        new MaintenanceCommand(), new SearchCommand(),
        new PolicyCommand(), new ReplayCommand(new TemporaryDirectories("replay-")),
        new MicroCommand(new TemporaryDirectories("micro-")), new AuditCommand(new TemporaryDirectories("audit-")),
        new GrowthCommand(new TemporaryDirectories("growth-"))));
    return all;
  }

  /** Runs the command that the arguments name; returns the exit code. */
  static int run(List<BenchSubcommand> subcommands, List<String> args, PrintWriter out, PrintWriter err) {
    Command bench = withHelp(Command.named("spike bench", "",
        "Benchmark a cluster over HTTP with mTLS, or its components in isolation.",
        "The commands write, read, mix, connect, list and cipher put load on a running cluster, even a production one,",
        "and then delete their test secrets under bench/; pass --own to start a temporary cluster instead.",
        "'during' always uses a running cluster. No other command uses the one configured in your environment.",
        "\nExample:\n  spike bench read --own --concurrency 64 --seconds 5"));
    Map<Command, BenchSubcommand> byCommand = new HashMap<>();
    for (BenchSubcommand subcommand : subcommands) {
      Command command = withHelp(subcommand.command());
      bench.with(command);
      byCommand.put(command, subcommand);
    }
    try {
      ParsedArguments parsed = Parser.parse(bench, args.toArray(String[]::new));
      BenchSubcommand subcommand = byCommand.get(parsed.command());
      if (parsed.has(VERSION)) {
        out.println(BuildVersion.CURRENT);
      } else if (subcommand == null || parsed.has(HELP)) {
        out.print(Usage.of(parsed.command()));
      } else {
        subcommand.redirectOutput(out, err);
        subcommand.readFlags(parsed);
        return subcommand.call();
      }
      out.flush();
      return OK;
    } catch (CommandException e) {
      err.println("Error: " + e.getMessage());
      return USAGE_ERROR;
    } catch (IllegalArgumentException e) {
      err.println("Error: " + e.getMessage() + ".");
      return USAGE_ERROR;
    } catch (BenchException | SpikeException e) {
      err.println("Error: " + e.getMessage() + ".");
      return FAILED;
    } catch (Exception e) {
      e.printStackTrace(err);
      return FAILED;
    }
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP))
        .with(Flag.toggle("print the version", "-V", VERSION));
  }

  private record TemporaryDirectories(String prefix) implements WorkDirectory {

    @Override
    public Path create() throws IOException {
      try {
        return Files.createTempDirectory(workDirectory(), prefix);
      } catch (BenchException e) {
        throw new IOException(e.getMessage(), e);
      }
    }

    @Override
    public void delete(Path directory) throws IOException {
      Trees.delete(directory);
    }
  }

  /** The {@code spike} command that started us. */
  static Path launcher() throws BenchException {
    String launcher = System.getProperty("spike.launcher");
    if (launcher == null)
      throw new BenchException(
          "the system property spike.launcher is not set; run the benchmark with the spike launcher script");
    return Path.of(launcher);
  }

  /** Holds the data of temporary clusters and baselines; next to the build, since {@code /tmp} may be in memory. */
  static Path workDirectory() throws BenchException {
    Path directory = launcher().resolveSibling("target").resolve("bench");
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new BenchException(directory + " cannot be created: " + e.getMessage(), e);
    }
  }
}
