package io.spike.cli;

import io.spike.api.config.DnsCache;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.ResultCode;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.ContextConnector;
import io.spike.cli.io.ShardFileGuard;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.line.Parser;
import io.spike.cli.line.Usage;
import java.util.List;

/** The entry point of the {@code spike} CLI: parses the command line and runs the command that it names. */
public final class Spike {

  /** Logback configuration for commands: only warnings from libraries, on standard error. */
  public static final String LOGBACK_CONFIG = "io/spike/cli/logback.xml";

  private Spike() {}

  /** Runs one command and exits with its {@link ExitCode}. */
  public static void main(String[] arguments) {
    DnsCache.limit();
    // Some commands run with Logback on the class path, which would print debug lines to standard output.
    if (!StandalonePrograms.isProgram(arguments))
      System.setProperty("logback.configurationFile", LOGBACK_CONFIG);
    Console console = Console.ofProcess(new ContextConnector());
    int exitCode = checkLocaleAndRun(arguments, console);
    console.out().flush();
    if (exitCode == ExitCode.OK && StandalonePrograms.isProgram(arguments))
      return;
    if (console.out().checkError() && exitCode == ExitCode.OK)
      exitCode = ExitCode.UNAVAILABLE;
    System.exit(exitCode);
  }

  private static int checkLocaleAndRun(String[] arguments, Console console) {
    try {
      LocaleCheck.check(arguments, console.environment(), System.getProperty("sun.jnu.encoding", ""));
    } catch (CommandException e) {
      return printError(e, console);
    }
    return run(arguments, console);
  }

  static int run(String[] arguments, Console console) {
    try {
      if (StandalonePrograms.isProgram(arguments)) {
        StandalonePrograms.run(arguments);
        return ExitCode.OK;
      }
      ResultCode.start(console, ShardFileGuard::requireNoShard);
      return execute(arguments, console);
    } catch (CommandException e) {
      return printError(e, console);
    }
  }

  private static int printError(CommandException e, Console console) {
    console.out().flush();
    console.err().print("Error: " + e.getMessage() + "\n");
    return e.exitCode();
  }

  private static int execute(String[] arguments, Console console) throws CommandException {
    if (arguments.length > 0 && arguments[0].equals("help"))
      return help(arguments, console);
    // kubectl accepts it here.
    if (arguments.length > 0 && arguments[0].startsWith(GlobalOptions.CONTEXT))
      throw CommandException.usage("put --context after the command, for example: spike status --context prod");
    ParsedArguments parsed = Parser.parse(CommandTree.forArguments(arguments), arguments);
    Command command = parsed.command();
    if (parsed.has(CommandTree.HELP))
      return printUsage(command, console);
    if (command.relativePath().isEmpty() && parsed.has(CommandTree.VERSION))
      return Version.print(console);
    Verb verb = CommandTree.findVerb(command.relativePath());
    return verb == null ? printUsage(command, console) : verb.run(parsed, console);
  }

  private static int help(String[] arguments, Console console) throws CommandException {
    Command command = CommandTree.whole();
    for (int i = 1; i < arguments.length; i++) {
      Command next = command.subcommand(arguments[i]);
      if (next == null)
        throw Parser.unknownCommand(List.of(arguments).subList(i, arguments.length), command);
      command = next;
    }
    return printUsage(command, console);
  }

  private static int printUsage(Command command, Console console) {
    console.out().print(Usage.of(command));
    return ExitCode.OK;
  }
}
