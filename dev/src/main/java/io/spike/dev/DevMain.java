package io.spike.dev;

import io.spike.api.Printable;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.Spike;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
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
  private static final List<DevVerb> SUBCOMMANDS = List.of(new DevPs(),
      new DevProcess("stop", "Stop a process (SIGTERM)."),
      new DevProcess("start", "Start a stopped or killed process and wait until it is listening."),
      new DevProcess("kill", "Kill a process (SIGKILL)."), new DevAdd(), new DevEnv(), new DevAs(), new DevIssueSvid());

  private DevMain() {}

  /** Takes the arguments after {@code dev}; exits the process on failure. */
  public static void main(String[] arguments) {
    // Before the first logger: Logback reads its configuration once.
    System.setProperty("logback.configurationFile", Spike.LOGGING);
    int exitCode = run(arguments, new PrintWriter(System.out, true, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    if (exitCode != ExitCode.OK)
      System.exit(exitCode);
  }

  /** Returns the command tree for help and completion. The cli module calls this by name. */
  public static Command command() {
    return tree(new DevCommand("dev"));
  }

  private static Command tree(DevVerb top) {
    Command dev = withHelp(top.command());
    SUBCOMMANDS.forEach(verb -> dev.with(withHelp(verb.command())));
    return dev;
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP));
  }

  static int run(String[] arguments, PrintWriter out, PrintWriter err) {
    DevVerb start = new DevCommand("spike dev");
    try {
      Parsed given = Parser.parse(tree(start), arguments);
      if (given.has(HELP)) {
        out.print(Usage.of(given.command()));
        out.flush();
        return ExitCode.OK;
      }
      String name = given.command().name();
      return SUBCOMMANDS.stream().filter(verb -> verb.command().name().equals(name)).findFirst().orElse(start)
          .run(given, out, err);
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
