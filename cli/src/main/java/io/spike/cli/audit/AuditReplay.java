package io.spike.cli.audit;

import io.spike.api.AsOf;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.process.CallersEnvironment;
import io.spike.cli.process.SignalForwarder;
import java.io.IOException;
import java.util.List;

/** {@code spike audit replay}: runs a shell or program in which commands see an earlier state. */
public final class AuditReplay implements Verb {

  private static final String TO = "--to";

  @Override
  public Command command() {
    return Command.named("replay", "[-- <program> [argument]...]",
        "Start a read-only shell in which commands see an earlier state.",
        "For each request, the cluster replays its log up to that point to rebuild secrets, policies and",
        "permissions. If a program is given, it runs instead of the shell." + "\n\nExample:"
            + "\n  spike audit replay --to 2026-01-02 -- spike policy list")
        .with(Flag.value("MOMENT", "a log position (1.42), a timestamp, a date or a time ago (2h); required", TO));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    List<String> program = parsed.arguments(0, Integer.MAX_VALUE);
    if (program.size() > parsed.argumentsAfterDashes())
      throw CommandException
          .usage("put the program after --, for example: spike audit replay --to 2h -- spike policy list");
    if (!parsed.has(TO))
      throw CommandException.usage(TO + " is required; give a log position (1.42), a timestamp, a date or a time ago "
          + "(2h).");
    AsOf moment = ReadArguments.parseAsOf(parsed, TO);
    String shell = console.variable("SHELL");
    List<String> commandLine = !program.isEmpty() ? program : List.of(shell.isEmpty() ? "/bin/sh" : shell);
    if (program.isEmpty())
      console.hint("commands see the state as of " + moment + " until you exit this shell");
    console.out().flush();
    ProcessBuilder builder = new ProcessBuilder(commandLine).inheritIO();
    CallersEnvironment.restore(builder.environment());
    builder.environment().put(ReadArguments.AS_OF_VARIABLE, moment.toString());
    try {
      return SignalForwarder.run(builder);
    } catch (IOException e) {
      throw CommandException.usage("cannot start '" + commandLine.getFirst() + "': " + e.getMessage() + ".");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return ExitCode.UNAVAILABLE;
    }
  }
}
