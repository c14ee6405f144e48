package io.spike.cli.audit;

import io.spike.api.OpenIncidentRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;

/** The {@code spike incident get} command. */
public final class IncidentGet extends ClusterVerb {

  static final String CHECK = "--check";
  private static final String ALL = "--all";

  IncidentGet() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("get", "<id>", "Scan an incident again, and show what is left to do.", """
        An item is 'exposed' if the subject can still use it, 'replaced' if it was changed here but nobody has
        confirmed its revocation, and 'unknown' if the cluster cannot tell.""")
        .with(Flag.toggle("also show the resolved items, the accepted risks and each setting", ALL))
        .with(Flag.toggle("exit with 10 if the incident is open", CHECK)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String id = parsed.arguments(1, 1).getFirst();
    IncidentPrinter printer = new IncidentPrinter(console, Format.of(parsed));
    return client -> {
      IncidentCalls.Scan scan = new IncidentCalls(client, console).get(id);
      printer.print(scan, parsed.has(ALL) || !scan.incident().isOpen());
      return parsed.has(CHECK) && scan.incident().isOpen() ? ExitCode.CHANGES : ExitCode.OK;
    };
  }

  /** Scans the incident of a block, and says where it stands. */
  public static void printSummary(SpikeClient client, Console console, String id) {
    console.notice(IncidentPrinter.headline(new IncidentCalls(client, console).get(id).incident())
        + " See 'spike incident get " + id + "'.");
  }

  /** Prints what an incident about a login would list, for a block that could not store one. */
  public static void printPreview(SpikeClient client, Console console, String login) {
    new IncidentPrinter(console.withOutputOnStderr(), Format.HUMAN).print(
        new IncidentCalls(client, console).preview(new OpenIncidentRequest(login, "", null, null, "", "")), false);
  }
}
