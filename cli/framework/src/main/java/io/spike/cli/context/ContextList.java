package io.spike.cli.context;

import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.util.ArrayList;
import java.util.List;

/** The {@code spike context list} command: lists the contexts, which are named connection settings as in kubectl. */
final class ContextList implements Verb {

  @Override
  public Command command() {
    return Format.addTo(Command.named("list", "", "List contexts. An asterisk marks the current one."));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    Format format = Format.of(parsed);
    ConfigFile config = ConfigFile.read(console);
    List<Fields> documents = new ArrayList<>();
    Table table = new Table("CURRENT", "NAME", "ADDRESSES", "CREDENTIAL", "LOGIN");
    for (Context context : config.contexts()) {
      ContextStatus status = ContextStatus.of(context, config, console);
      documents.add(status.document());
      table.row(status.current() ? "*" : "", context.name(), context.get(Setting.ADDRESSES), credential(context),
          status.loginText());
    }
    new Renderer(console.out(), format).print(documents, () -> console.out()
        .print(documents.isEmpty()
            ? "No contexts. Create one with 'spike login' or 'spike context set'.\n"
            : table.toString()));
    for (Context context : config.contexts()) {
      if (context.name().equals(config.selectedName("", console)))
        ActiveContext.warnIfUnused(context, console);
    }
    return ExitCode.OK;
  }

  private static String credential(Context context) {
    if (context.has(Setting.ISSUER))
      return "issuer " + context.get(Setting.ISSUER);
    return context.has(Setting.SOCKET) ? "Workload API" : "SVID files";
  }
}
