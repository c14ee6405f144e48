package io.spike.cli.context;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.file.Path;

/** The {@code spike context import} command. */
final class ContextImport implements Verb {

  private static final String NAME = "--name";

  @Override
  public Command command() {
    return Command.named("import", "<directory>",
        "Add or update a context with a personal certificate from 'spike init'.",
        "Copies the certificate and its key, so that you can delete the directory. A new context becomes the current one."
            + "\n\nExample:" + "\n  spike context import spike-cluster/clients/ann")
        .with(Flag.value("NAME", "name of the context (default: the one in the directory)", NAME));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    Path directory = console.directory().resolve(parsed.arguments(1, 1).getFirst());
    String previous = ConfigFile.read(console).current();
    Context context = ContextDirectory.importFrom(directory, parsed.value(NAME, ""), /* isVerified= */ false, console);
    console.out().println("Context '" + context.name() + "' imported.");
    if (!previous.isEmpty() && !previous.equals(ConfigFile.read(console).current()))
      console.notice("it is now the current context; to go back, run 'spike context use " + previous + "'");
    ActiveContext.warnIfUnused(context, console);
    return ExitCode.OK;
  }
}
