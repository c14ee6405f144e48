package io.spike.cli.audit;

import io.spike.api.EscapedIds;
import io.spike.api.Incident;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.cli.command.Console;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints an incident as a checklist. */
record IncidentPrinter(Console console, Format format) {

  /** @param showsResolved whether a table has the resolved items too; other formats always do */
  void print(IncidentCalls.Scan scan, boolean showsResolved) {
    if (format == Format.HUMAN) {
      console.out().println(headline(scan.incident()));
      printTable(scan.items().stream().filter(item -> showsResolved || item.state() != State.RESOLVED).toList());
      printSteps(scan);
    } else {
      new Renderer(console.out(), format).printRecord(fields(scan), () -> {});
    }
    console.out().flush();
    scan.response().notes().forEach(console::notice);
  }

  static String headline(Incident incident) {
    return (incident.id().isEmpty() ? "An incident" : "Incident " + incident.id()) + " about "
        + EscapedIds.toReadable(incident.subject()) + (incident.id().isEmpty() ? " would be " : " is ")
        + (incident.isOpen() ? "open" : "closed") + ": " + counts(incident) + ".";
  }

  private static String counts(Incident incident) {
    return Stream
        .of(incident.exposed() + " exposed", incident.replaced() + " replaced", incident.unknown() + " unknown")
        .filter(count -> !count.startsWith("0 ")).map(count -> count + ", ").collect(Collectors.joining())
        + incident.resolved() + " resolved";
  }

  void printTable(List<IncidentItem> items) {
    if (items.isEmpty())
      return;
    Table table = new Table("ITEM", "STATE", "KIND", "NAME", "DETAIL");
    items.forEach(
        item -> table.row(item.id(), item.basis().equals(IncidentItem.ACCEPTED) ? "accepted" : item.state().wire(),
            item.kind(), EscapedIds.toReadable(item.name()), detail(item)));
    table.print(console.out());
  }

  private static String detail(IncidentItem item) {
    IncidentEvent resolution = item.resolution();
    return item.detail() + (item.via().isEmpty() ? "" : " (through item " + item.via() + ")") + (resolution == null
        ? ""
        : "; " + resolution.reason() + (resolution.actor().isEmpty() ? "" : " (" + author(resolution) + ")"));
  }

  static String author(IncidentEvent event) {
    return event.login().isEmpty() ? EscapedIds.toReadable(event.actor()) : event.login();
  }

  private void printSteps(IncidentCalls.Scan scan) {
    Incident incident = scan.incident();
    List<String> commands = incident.isOpen() && incident.unresolved() == 0 && !incident.id().isEmpty()
        ? List.of("spike incident close " + incident.id())
        : scan.items().stream().flatMap(item -> item.commands().stream()).distinct()
            .sorted(Comparator.comparing(command -> command.contains(" --replaced "))).toList();
    if (!commands.isEmpty()) {
      console.out().println("Next steps:");
      commands.forEach(command -> console.out().println("  " + command));
    }
  }

  static Fields fields(Incident incident) {
    return new Fields().add("id", incident.id()).add("state", incident.isOpen() ? "open" : "closed")
        .add("subject", incident.subject()).add("subjectType", incident.subjectType()).add("since", incident.since())
        .add("until", incident.until()).add("opened", fields(incident.opened()))
        .add("closed", fields(incident.closed()))
        .add("exposed", incident.exposed()).add("replaced", incident.replaced()).add("unknown", incident.unknown())
        .add("resolved", incident.resolved());
  }

  private static Fields fields(IncidentCalls.Scan scan) {
    return fields(scan.incident()).add("notes", scan.response().notes()).add("items", scan.items().stream()
        .map(item -> new Fields().add("id", item.id()).add("state", item.state().wire()).add("kind", item.kind())
            .add("name", item.name()).add("detail", item.detail()).add("commands", item.commands())
            .add("via", item.via()).add("needsForce", item.needsForce()).add("actor", item.actor())
            .add("count", item.count()).add("first", item.first()).add("last", item.last())
            .add("version", item.version()).add("keys", item.keys()).add("basis", item.basis())
            .add("resolution", fields(item.resolution())))
        .toList());
  }

  private static @Nullable Fields fields(@Nullable IncidentEvent event) {
    return event == null
        ? null
        : new Fields().add("actor", event.actor()).add("login", event.login()).add("time", event.time())
            .add("reason", event.reason())
            .add("position", event.position() == null ? null : event.position().toString());
  }
}
