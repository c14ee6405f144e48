package io.spike.cli.context;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.util.List;

/** The {@code spike context get} command: prints a context, a named set of connection settings. */
final class ContextGet implements Verb {

  @Override
  public Command command() {
    return Format.addTo(Command.named("get", "[name]", "Show the settings of a context, by default the current one."));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(0, 1);
    Format format = Format.of(parsed);
    ConfigFile config = ConfigFile.read(console);
    String name = config.selectedName(names.isEmpty() ? "" : names.getFirst(), console);
    if (name.isEmpty())
      throw CommandException.usage("no context is current; run 'spike context list' to see all contexts.");
    Object document = ContextStatus.of(config.require(name), config, console).document();
    new Renderer(console.out(), format).print(document, () -> console.out().print(Renderer.yaml(document)));
    return ExitCode.OK;
  }
}
