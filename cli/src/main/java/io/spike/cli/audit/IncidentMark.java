package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The {@code spike incident mark} command. */
final class IncidentMark extends ClusterVerb {

  private static final String DRY_RUN = "--dry-run";

  IncidentMark() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command
        .named("mark", "<id> <row>...", "Mark values that an incident lists as not secret.",
            """
                Name rows by their ID, their name or one of their places. A mark covers the value's name in its whole tenant,
                also in later incidents. A name that suggests a credential is marked only in the secrets that have the value.
                Exits with 10 if a row stays unresolved. To undo it, use 'spike audit non-secret-keys TENANT --remove NAME',
                or 'spike secret metadata put PATH --secret-key NAME'.

                Example:
                  spike incident mark 3 STRIPE_PRICE_ID COMPANY""")
        .with(Flag.toggle("print the marks and change nothing", DRY_RUN)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, Integer.MAX_VALUE);
    String id = arguments.getFirst();
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      IncidentCalls.Scan scan = calls.get(id);
      Set<IncidentItem> rows = new LinkedHashSet<>();
      for (String name : arguments.subList(1, arguments.size())) {
        IncidentItem row = IncidentRows.find(scan, name);
        if (row.state() == State.RESOLVED && row.places().isEmpty())
          console.notice(row.name() + " is already resolved");
        else if (row.isSecret() && row.covered())
          throw CommandException
              .usage(row.name() + " is a secret; name its values as 'spike incident get " + id + "' lists them.");
        else
          rows.add(row);
      }
      MarkPlan plan = new MarkPlan(scan, rows);
      if (parsed.has(DRY_RUN) || (!rows.isEmpty() && !Confirmation.isConfirmed(parsed))) {
        plan.describe().forEach(line -> console.out().println("would mark as " + line));
        if (parsed.has(DRY_RUN))
          return ExitCode.OK;
        if (!Confirmation.confirm(parsed, console, "Set these marks?"))
          return ExitCode.CONFLICT;
      }
      plan.apply(client, line -> console.out().println("marked as " + line));
      scan = calls.get(id);
      console.out().println(IncidentPrinter.headline(scan.incident()));
      Set<String> ids = rows.stream().map(IncidentItem::id).collect(Collectors.toSet());
      List<IncidentItem> left = IncidentRows.all(scan).stream()
          .filter(row -> ids.contains(row.id()) && row.state() != State.RESOLVED).toList();
      left.forEach(
          row -> console.notice(row.name() + " is not resolved: its value is also under another name, or you are"
              + " the incident's subject; see 'spike incident get " + id + "'"));
      return left.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
    };
  }
}
