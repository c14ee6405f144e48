package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.LeakMatch;
import io.spike.api.LeakedValueRequest;
import io.spike.api.LeakedValueResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs {@code spike incident open --value}: prints the matches with their readers, and then the incident. */
record LeakedValueCall(LeakedValueRequest request, Console console, Format format) implements ClusterVerb.Call {

  @Override
  public int run(SpikeClient client) throws CommandException {
    IncidentCalls calls = new IncidentCalls(client, console);
    LeakedValueResponse found = search(calls);
    if (found.existing())
      console.notice("incident " + found.id() + " is already open about these matches");
    Optional<IncidentCalls.Scan> scan = scanOf(found, calls);
    if (format == Format.HUMAN) {
      printMatches(found);
      scan.ifPresent(each -> new IncidentPrinter(console, format).print(each, false));
    } else {
      new Renderer(console.out(), format).printRecord(fields(found, scan), () -> {});
    }
    found.notes().forEach(console::notice);
    found.gaps().forEach(gap -> console.notice("incomplete: " + gap.message()));
    if (!found.gaps().isEmpty() || scan.stream().flatMap(each -> each.items().stream())
        .anyMatch(item -> item.kind().equals("gap") && item.state() != IncidentItem.State.RESOLVED))
      return ExitCode.INCOMPLETE;
    return found.matches().isEmpty() ? ExitCode.NOT_FOUND : ExitCode.OK;
  }

  private LeakedValueResponse search(IncidentCalls calls) throws CommandException {
    return calls.await(after -> calls.client().call(IncidentEndpoints.OPEN_VALUE_INCIDENT, request.after(after)),
        LeakedValueResponse::next);
  }

  private static Optional<IncidentCalls.Scan> scanOf(LeakedValueResponse found, IncidentCalls calls) {
    IncidentResponse preview = found.preview();
    if (preview != null)
      return Optional.of(new IncidentCalls.Scan(Objects.requireNonNull(preview.incident()), preview));
    return found.id().isEmpty() ? Optional.empty() : Optional.of(calls.get(found.id()));
  }

  private void printMatches(LeakedValueResponse found) {
    if (found.matches().isEmpty()) {
      console.out().println("No credential" + (found.gaps().isEmpty() ? "" : " that could be searched")
          + " matches, so no incident was opened. The value may still work at its provider.");
      return;
    }
    Table table = new Table("MATCH", "NAME", "VERSION", "KEYS", "READ BY", "LAST READ");
    for (LeakMatch match : found.matches()) {
      List<String> cells = match.version() == 0
          ? List.of(match.kind(), (EscapedIds.toReadable(match.name()) + " " + match.accessor()).strip(), "-", "-")
          : List.of(match.kind(), match.name(), match.version() + (match.current() ? " (current)" : ""),
              String.join(", ", match.keys()));
      if (match.readers().isEmpty())
        table.row(row(cells, "-", "-"));
      for (LeakMatch.Reader reader : match.readers()) {
        String copy = AuditExposureReport.describeOfflineCopy(reader.keptUntil());
        table.row(row(cells, EscapedIds.toReadable(reader.actor()),
            reader.last().truncatedTo(ChronoUnit.SECONDS) + (copy == null ? "" : " (" + copy + ")")));
        cells = List.of("", "", "", "");
      }
    }
    table.print(console.out());
    console.out().println();
  }

  private static String[] row(List<String> match, String reader, String time) {
    return Stream.concat(match.stream(), Stream.of(reader, time)).toArray(String[]::new);
  }

  private static Fields fields(LeakedValueResponse found, Optional<IncidentCalls.Scan> scan) {
    return scan.map(IncidentPrinter::fields).orElseGet(() -> new Fields().add("id", ""))
        .add("matches", found.matches().stream().map(LeakedValueCall::fields).toList())
        .add("gaps", found.gaps().stream()
            .map(gap -> new Fields().add("reason", gap.reason()).add("tenant", gap.tenant()).add("message",
                gap.message()))
            .toList());
  }

  private static Fields fields(LeakMatch match) {
    return new Fields().add("kind", match.kind()).add("name", match.name()).add("accessor", match.accessor())
        .add("version", match.version()).add("current", match.current()).add("keys", match.keys())
        .add("readers", match.readers().stream().map(reader -> new Fields().add("actor", reader.actor())
            .add("count", reader.count()).add("first", reader.first()).add("last", reader.last())
            .add("keptUntil", reader.keptUntil())).toList());
  }
}
