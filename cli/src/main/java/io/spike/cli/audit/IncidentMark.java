package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.MarkPlanRequest;
import io.spike.api.MarkPlanResponse;
import io.spike.api.MarkStep;
import io.spike.api.NonSecretKeysRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.text.Printable;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The {@code spike incident mark} command. */
final class IncidentMark extends ClusterVerb {

  private static final String DRY_RUN = "--dry-run";
  private static final String SETTINGS = "--settings";

  IncidentMark() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command
        .named("mark", "<id> [row]...", "Mark values that an incident lists as not secret.",
            """
                Name rows by their ID, their name or one of their places. A mark covers the value's name in its whole tenant,
                also in later incidents. A name that suggests a credential is marked only in the secrets that have the value.
                Exits with 10 if a row stays unresolved. To undo it, use 'spike audit non-secret-keys TENANT --remove NAME',
                or 'spike secret metadata put PATH --secret-key NAME'.

                Examples:
                  spike incident mark 3 --settings
                  spike incident mark 3 STRIPE_PRICE_ID --reason 'shown on the pricing page'""")
        .with(Flag.toggle("all rows that are probably settings, and only in the secrets that have them", SETTINGS))
        .with(Flag.value("TEXT", "why they are not secret; required for a value that looks like a credential",
            IncidentOpen.REASON))
        .with(Flag.toggle("print the marks and change nothing", DRY_RUN)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(1, Integer.MAX_VALUE);
    String id = arguments.getFirst();
    List<String> named = arguments.subList(1, arguments.size());
    boolean marksSettings = parsed.has(SETTINGS);
    if (named.isEmpty() != marksSettings)
      throw CommandException.usage("either name rows, or select them with " + SETTINGS + ".");
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      IncidentCalls.Scan scan = calls.get(id);
      List<String> ids = marksSettings
          ? IncidentRows.all(scan).stream().filter(row -> row.setting() && row.state() != State.RESOLVED)
              .map(IncidentItem::id).toList()
          : find(scan, named, console);
      Function<Endpoint<MarkPlanRequest, MarkPlanResponse>, MarkPlanResponse> plan = endpoint -> calls.await(
          after -> client.call(endpoint,
              new MarkPlanRequest(id, ids, marksSettings, parsed.value(IncidentOpen.REASON, ""), after)),
          MarkPlanResponse::next);
      // A plan without a reason records nothing, and is refused before the prompt if it needs one.
      MarkPlanResponse preview = plan.apply(parsed.has(DRY_RUN) || parsed.has(IncidentOpen.REASON)
          ? IncidentEndpoints.PREVIEW_MARKS
          : IncidentEndpoints.PLAN_MARKS);
      if (!marksSettings && !preview.refused().isEmpty())
        throw new CommandException(ExitCode.CONFLICT, "Nothing was marked: " + preview.refused().getFirst()
            + ". If it is harmless, run 'spike incident resolve " + id + " ROW --force --reason REASON'.");
      preview.refused().forEach(line -> console.notice(Printable.line(line)));
      if (ids.isEmpty() && marksSettings)
        console.notice("no unresolved row is a setting");
      if (parsed.has(DRY_RUN) || (!preview.steps().isEmpty() && !Confirmation.isConfirmed(parsed))) {
        preview.steps().forEach(step -> console.out().println("would mark as " + describe(step)));
        if (!preview.needsReason().isEmpty() && !parsed.has(IncidentOpen.REASON))
          console.notice("these look like credentials, and need " + IncidentOpen.REASON + ": "
              + Printable.line(String.join(", ", preview.needsReason())));
        if (parsed.has(DRY_RUN))
          return ExitCode.OK;
        if (!Confirmation.confirm(parsed, console, "Set these marks?"))
          return ExitCode.CONFLICT;
      }
      for (MarkStep step : plan.apply(IncidentEndpoints.PLAN_MARKS).steps()) {
        if (!step.remove().isEmpty())
          update(client, step, List.of(), step.remove());
        update(client, step, step.add(), List.of());
        console.out().println("marked as " + describe(step));
      }
      scan = calls.get(id);
      console.out().println(IncidentPrinter.headline(scan.incident()));
      List<IncidentItem> left = IncidentRows.all(scan).stream()
          .filter(row -> ids.contains(row.id()) && row.state() != State.RESOLVED).toList();
      left.forEach(
          row -> console.notice(
              row.name() + " is not resolved: no mark covers all its places; see 'spike incident get " + id + "'"));
      return left.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
    };
  }

  /** Returns the IDs of the rows. */
  private static List<String> find(IncidentCalls.Scan scan, List<String> names, Console console)
      throws CommandException {
    List<String> ids = new ArrayList<>();
    for (String name : names) {
      IncidentItem row = IncidentRows.find(scan, name);
      if (row.state() == State.RESOLVED && row.places().isEmpty())
        console.notice(row.name() + " is already resolved");
      else if (row.isSecret() && row.covered())
        throw CommandException.usage(row.name() + " is a secret; name its values as 'spike incident get "
            + scan.incident().id() + "' lists them.");
      else
        ids.add(row.id());
    }
    return ids;
  }

  private static String describe(MarkStep step) {
    return Printable.line("not secret in " + step.scope() + ": " + String.join(", ", step.add()));
  }

  private static void update(SpikeClient client, MarkStep step, List<String> add, List<String> remove) {
    if (step.path().isEmpty())
      client.audit().nonSecretKeys(new NonSecretKeysRequest(step.tenant(), add, remove));
    else
      client.writeMetadata(new WriteMetadataRequest(step.path(), null, null, null, Map.of(), List.of(), add, remove));
  }
}
