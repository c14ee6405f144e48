package io.spike.cli.audit;

import io.spike.api.Incident;
import io.spike.api.IncidentCounts;
import io.spike.api.IncidentEvent;
import io.spike.api.ListIncidentsRequest;
import io.spike.api.ListIncidentsResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.text.Printable;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.List;
import java.util.Objects;

/** The {@code spike incident list} command. */
final class IncidentList extends ClusterVerb {

  private static final String ALL = "--all";

  IncidentList() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return RowPrinter.addTo(Command.named("list", "", "List the open incidents.")
        .with(Flag.toggle("also list the closed ones", ALL))
        .with(Flag.toggle("exit with 10 if any is open", IncidentGet.CHECK)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = RowPrinter.format(parsed);
    return client -> {
      ListIncidentsResponse response = new IncidentCalls(client, console).await(
          after -> client.call(IncidentEndpoints.LIST_INCIDENTS, new ListIncidentsRequest(after)),
          ListIncidentsResponse::next);
      List<Incident> shown = response.incidents().stream().filter(each -> each.isOpen() || parsed.has(ALL)).toList();
      RowPrinter rows = print(console, format, shown);
      AuditGapCollector gaps = new AuditGapCollector();
      response.gaps().forEach(gaps);
      int exitCode = rows.finish(console, "no incident is open", gaps);
      for (Incident each : shown) {
        if (format == Format.HUMAN && each.reopened() != null)
          console.notice(Printable
              .line("incident " + each.id() + " was reopened" + IncidentPrinter.timeAndReason(each.reopened())));
      }
      return parsed.has(IncidentGet.CHECK) && response.incidents().stream().anyMatch(Incident::isOpen)
          ? ExitCode.CHANGES
          : exitCode;
    };
  }

  private static RowPrinter print(Console console, Format format, List<Incident> incidents) {
    RowPrinter rows = new RowPrinter(console.out(), format, 9, "id", "state", "subject", "exposed", "replaced",
        "unknown", "resolved", "accepted", "opened", "openedBy", "reason", "reopened", "reopenedReason");
    for (Incident incident : incidents) {
      IncidentCounts counts = IncidentPrinter.counts(incident);
      IncidentEvent opened = Objects.requireNonNull(incident.opened());
      IncidentEvent reopened = incident.reopened();
      rows.printRow(incident.id(), incident.describeState(),
          format == Format.HUMAN ? EscapedIds.toReadable(incident.subject()) : incident.subject(), counts.exposed(),
          counts.replaced(), counts.unknown(), counts.resolved(), counts.accepted(), opened.time(),
          IncidentPrinter.author(opened), opened.reason(), reopened == null ? "" : reopened.time(),
          reopened == null ? "" : reopened.reason());
    }
    return rows;
  }
}
