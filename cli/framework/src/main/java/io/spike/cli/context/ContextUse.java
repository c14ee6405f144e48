package io.spike.cli.context;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike context use} command: selects the named connection settings that later commands use. */
final class ContextUse implements Verb {

  private static final String NONE = "--none";

  @Override
  public Command command() {
    return Command.named("use", "[name]", "Set the current context." + "\n\nExample:" + "\n  spike context use prod")
        .with(Flag.toggle("use no context, so that commands rely on flags, variables and defaults", NONE));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(0, 1);
    if (names.isEmpty() != parsed.has(NONE))
      throw CommandException.usage("specify either a context name or " + NONE + ".");
    ConfigFile.update(console,
        (config, _) -> config.use(names.isEmpty() ? "" : config.require(names.getFirst()).name()));
    if (names.isEmpty()) {
      console.out().println("No context is current.");
    } else {
      console.out().println("Switched to context '" + names.getFirst() + "'.");
      ActiveContext.warnIfUnused(ConfigFile.read(console).require(names.getFirst()), console);
    }
    return ExitCode.OK;
  }
}
