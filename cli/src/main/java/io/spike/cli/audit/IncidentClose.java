package io.spike.cli.audit;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeException;

/** The {@code spike incident close} command. */
final class IncidentClose extends ClusterVerb {

  private static final String DISCARD = "--discard";

  IncidentClose() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("close", "<id>", "Scan an incident once more, and close it if all items are resolved.",
        "Otherwise it exits with 5. Serving an exposed value again, or unblocking the login, reopens it.")
        .with(Flag.value("TEXT", "a conclusion; recorded in the log", IncidentOpen.REASON))
        .with(Flag.toggle("close it as a mistake, if no record names its subject; needs --reason", DISCARD));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String id = parsed.arguments(1, 1).getFirst();
    String reason = parsed.value(IncidentOpen.REASON, "");
    boolean discards = parsed.has(DISCARD);
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      try {
        console.out().println(
            IncidentPrinter.headline((discards ? calls.discard(id, reason) : calls.close(id, reason)).incident()));
        return ExitCode.OK;
      } catch (SpikeException e) {
        IncidentCalls.Scan scan = e.kind() == SpikeException.Kind.CONFLICT && !discards ? calls.get(id) : null;
        if (scan == null || scan.incident().unresolved() == 0)
          throw e;
        new IncidentPrinter(console, Format.HUMAN).print(scan, false);
        throw new CommandException(ExitCode.CONFLICT, "The incident stays open until these items are resolved.");
      }
    };
  }
}
