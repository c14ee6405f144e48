package io.spike.bench;

import io.spike.api.BuildVersion;
import io.spike.bench.alone.WorkDirectory;
import io.spike.bench.command.BenchSubcommand;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;

/**
 * The benchmarks, which {@code scripts/bench.sh} starts. Exits with 0, with 1 for a usage error, or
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

  /** Ends the process. */
  public static void main(String[] args) {
    // Silence Ratis' Netty, which logs through java.util.logging.
    LogManager.getLogManager().reset();
    System
        .exit(run(allCommands(), List.of(args), new PrintWriter(System.out, true), new PrintWriter(System.err, true)));
  }

  /** New single-use instances of all commands. */
  static List<BenchSubcommand> allCommands() {
    return List.of(new VaultCommand(), new ReleaseCommand(), new CliCommand(), new AgentCommand(),
        new IdleCommand(), new ScaleCommand(), new RecoveryCommand(), new RestoreCommand(),
        new ReplayCommand(new TemporaryDirectories("replay-")),
        new GrowthCommand(new TemporaryDirectories("growth-")), new DuringCommand());
  }

  /** Runs the command that the arguments name; returns the exit code. */
  static int run(List<BenchSubcommand> subcommands, List<String> args, PrintWriter out, PrintWriter err) {
    Command bench = withHelp(Command.named("scripts/bench.sh", "", "Run a benchmark.",
        "Only 'during' uses the cluster configured in your environment. The others start their own.",
        "\nExample:\n  scripts/bench.sh recovery --writes 88000"));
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

  /** The {@code spike} command of this checkout. */
  static Path launcher() throws BenchException {
    String launcher = System.getProperty("spike.launcher");
    if (launcher == null)
      throw new BenchException(
          "the system property spike.launcher is not set; run the benchmark with scripts/bench.sh");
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
