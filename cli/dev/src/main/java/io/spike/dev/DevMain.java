package io.spike.dev;

import io.spike.api.text.Printable;
import io.spike.cli.Spike;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.line.Parser;
import io.spike.cli.line.Usage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.List;

/** The entry point of {@code spike dev}, a separate program that the {@code spike} command runs. */
public final class DevMain {

  private static final String HELP = "--help";
  private static final List<DevSubcommand> SUBCOMMANDS = List.of(new DevPs(),
      new DevProcessCommand("stop", "Stop a process (SIGTERM)."),
      new DevProcessCommand("start", "Start a stopped or killed process and wait until it is listening."),
      new DevProcessCommand("kill", "Kill a process (SIGKILL)."), new DevAdd(), new DevEnv(), new DevAs(),
      new DevIssueSvid(), new DevCreateCa());

  private DevMain() {}

  /** Takes the arguments after {@code dev}; exits the process on failure. */
  public static void main(String[] arguments) {
    // Before the first logger: Logback reads its configuration once.
    System.setProperty("logback.configurationFile", Spike.LOGBACK_CONFIG);
    int exitCode = run(arguments, new PrintWriter(System.out, true, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    if (exitCode != ExitCode.OK)
      System.exit(exitCode);
  }

  /** Returns the command tree for help and completion. The cli module calls this by name. */
  public static Command command() {
    return commandTree(new DevCommand("dev"));
  }

  private static Command commandTree(DevSubcommand top) {
    Command dev = withHelp(top.command());
    SUBCOMMANDS.forEach(subcommand -> dev.with(withHelp(subcommand.command())));
    return dev.withSection("Commands", "env", "as", "ps");
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP));
  }

  static int run(String[] arguments, PrintWriter out, PrintWriter err) {
    DevSubcommand start = new DevCommand("spike dev");
    try {
      ParsedArguments parsed = Parser.parse(commandTree(start), arguments);
      if (parsed.has(HELP)) {
        out.print(Usage.of(parsed.command()));
        out.flush();
        return ExitCode.OK;
      }
      String name = parsed.command().name();
      return SUBCOMMANDS.stream().filter(subcommand -> subcommand.command().name().equals(name)).findFirst()
          .orElse(start)
          .run(parsed, out, err);
    } catch (CommandException e) {
      err.println("Error: " + e.getMessage());
      return e.exitCode();
    } catch (DevException e) {
      err.println(Printable.lines("Error: " + e.getMessage() + "."));
    } catch (IOException e) {
      err.println(Printable.line("Error: " + (e instanceof FileSystemException ? e : e.getMessage()) + "."));
    }
    return ExitCode.UNAVAILABLE;
  }
}
