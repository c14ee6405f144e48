package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.Position;
import io.spike.api.ResolveIncidentRequest;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The {@code spike incident resolve} command. */
final class IncidentResolve extends ClusterVerb {

  private static final String REPLACED = "--replaced";
  private static final String KIND = "--kind";
  private static final String VIA = "--via";
  private static final String FORCE = "--force";

  IncidentResolve() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation
        .addTo(Command.named("resolve", "<id> [item]...", "Resolve items of an incident on your word.", """
            Name items or credentials by their ID or name, or select them with flags. A decision on a credential covers
            that value in every secret. Your identity and reason are recorded in the log.
            The subject cannot resolve its own incident.

            Examples:
              spike incident resolve 3 --replaced --reason 'old keys revoked at Stripe and Mailgun'
              spike incident resolve 3 POSTGRES_PASSWORD --force --reason 'only on laptops'
              spike incident resolve 3 --kind policy --reason 'reviewed with the team'""")
            .with(Flag.value("TEXT", "what you have checked; required", IncidentOpen.REASON))
            .with(Flag.toggle("all replaced items: you confirm that their old values are revoked at their providers",
                REPLACED))
            .with(Flag.value("KIND", "all items of this kind, such as gap or policy", KIND))
            .with(Flag.value("ITEM", "this item, and all that the subject got only through it", VIA))
            .with(Flag.toggle("accept items that are still exposed; for an SVID, that its ID stays in use", FORCE)));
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
    String reason = parsed.value(IncidentOpen.REASON, "");
    if (reason.isBlank())
      throw CommandException.usage(IncidentOpen.REASON + " is required; say what you have checked.");
    if (named.isEmpty() != (parsed.has(REPLACED) || parsed.has(KIND) || parsed.has(VIA)))
      throw CommandException
          .usage("either name items, or select them with " + REPLACED + ", " + KIND + " or " + VIA + ".");
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      IncidentCalls.Scan scan = calls.get(id);
      List<IncidentItem> items = select(scan, parsed, named).stream().filter(item -> item.state() != State.RESOLVED)
          .toList();
      Position seen = scan.response().scanned();
      Optional<IncidentItem> exposed = items.stream().filter(IncidentItem::needsForce).findFirst();
      if (exposed.isPresent() && !parsed.has(FORCE))
        throw new CommandException(ExitCode.CONFLICT, "Nothing was resolved: " + exposed.get().kind() + " "
            + exposed.get().name() + " is still exposed. Do what 'spike incident get " + id
            + "' says, or accept the risk with " + FORCE + ".");
      if (items.isEmpty()) {
        console.notice("no unresolved item matches");
      } else if (confirm(parsed, console, items)) {
        // The others must be refused if they have become exposed since the scan.
        items.stream().collect(Collectors.partitioningBy(item -> parsed.has(FORCE) && item.state() == State.EXPOSED))
            .forEach((isForced, part) -> part.stream().map(IncidentItem::id)
                .gather(Gatherers.windowFixed(ResolveIncidentRequest.MAX_ITEMS)).forEach(ids -> client.call(
                    IncidentEndpoints.RESOLVE_INCIDENT, new ResolveIncidentRequest(id, ids, reason, seen, isForced))));
        shown(items).forEach(item -> console.out().println(
            (item.needsForce() ? "accepted " : "resolved ") + item.kind() + " " + EscapedIds.toReadable(item.name())));
        scan = calls.get(id);
      } else {
        return ExitCode.CONFLICT;
      }
      console.out().println(IncidentPrinter.headline(scan.incident()));
      return ExitCode.OK;
    };
  }

  /** Credentials stand for their secrets. */
  private static List<IncidentItem> shown(List<IncidentItem> items) {
    return items.stream().anyMatch(IncidentItem::isCredential)
        ? items.stream().filter(item -> !item.covered()).toList()
        : items;
  }

  private static boolean confirm(ParsedArguments parsed, Console console, List<IncidentItem> items)
      throws CommandException {
    if (Confirmation.isConfirmed(parsed))
      return true;
    new IncidentPrinter(console, Format.HUMAN).printTable(shown(items));
    return Confirmation.confirm(parsed, console,
        "Resolve " + (shown(items).size() == 1 ? "this item?" : "these items?"));
  }

  private static List<IncidentItem> select(IncidentCalls.Scan scan, ParsedArguments parsed, List<String> named)
      throws CommandException {
    if (!named.isEmpty()) {
      Set<IncidentItem> items = new LinkedHashSet<>();
      for (String name : named)
        items.add(IncidentRows.find(scan, name));
      return List.copyOf(items);
    }
    String kind = parsed.value(KIND, "");
    if (parsed.has(KIND) && IncidentRows.all(scan).stream().noneMatch(item -> item.kind().equals(kind)))
      throw new CommandException(ExitCode.NOT_FOUND, "The incident has no item of this kind. It has: "
          + IncidentRows.all(scan).stream().map(IncidentItem::kind).distinct().collect(Collectors.joining(", ")) + ".");
    String via = parsed.has(VIA) ? IncidentRows.find(scan, parsed.value(VIA, "")).id() : "";
    return IncidentRows.all(scan).stream().filter(item -> !parsed.has(REPLACED) || item.state() == State.REPLACED)
        .filter(item -> kind.isEmpty() || item.kind().equals(kind))
        .filter(item -> via.isEmpty() || item.id().equals(via) || item.via().equals(via)).toList();
  }
}
