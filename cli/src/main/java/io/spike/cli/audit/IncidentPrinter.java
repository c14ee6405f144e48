package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentCounts;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.access.EscapedIds;
import io.spike.cli.command.Console;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prints an incident as a to-do list, or as a record. */
record IncidentPrinter(Console console, Format format) {

  /** @param showsResolved whether the to-do list has the finished rows too; other formats always do */
  void print(IncidentCalls.Scan scan, boolean showsResolved) {
    if (format == Format.HUMAN) {
      new ChecklistPrinter(console.out(), scan.incident(), checklist(scan), scan.response().discardable())
          .print(showsResolved);
    } else {
      new Renderer(console.out(), format).printRecord(fields(scan), () -> {});
    }
    console.out().flush();
    scan.response().notes().forEach(console::notice);
  }

  private static IncidentChecklist checklist(IncidentCalls.Scan scan) {
    return new IncidentChecklist(scan.items(), scan.response().credentials());
  }

  static String headline(Incident incident) {
    return headline(incident, counts(incident));
  }

  static String headline(Incident incident, IncidentCounts counts) {
    return (incident.id().isEmpty() ? "An incident" : "Incident " + incident.id()) + " about "
        + EscapedIds.toReadable(incident.subject()) + (incident.id().isEmpty() ? " would be " : " is ")
        + incident.describeState() + (incident.discarded() ? "" : ": " + counts.describe()) + ".";
  }

  static String timeAndReason(IncidentEvent event) {
    return " at " + event.time().truncatedTo(ChronoUnit.SECONDS)
        + (event.reason().isEmpty() ? "" : ": " + event.reason());
  }

  /** The to-do list's counts. A signed report of 0.3.0 has only those of its items. */
  static IncidentCounts counts(Incident incident) {
    return Objects.requireNonNullElse(incident.tasks(), new IncidentCounts(incident.exposed(), incident.replaced(),
        incident.unknown(), incident.resolved(), incident.accepted()));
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

  static Fields fields(IncidentCalls.Scan scan) {
    Incident incident = scan.incident();
    IncidentCounts counts = checklist(scan).counts();
    return new Fields().add("id", incident.id()).add("state", incident.describeState())
        .add("subject", incident.subject()).add("subjectType", incident.subjectType()).add("since", incident.since())
        .add("until", incident.until()).add("opened", fields(incident.opened()))
        .add("closed", fields(incident.closed())).add("reopened", fields(incident.reopened()))
        .add("lastClosed", fields(incident.lastClosed()))
        .add("exposed", counts.exposed()).add("replaced", counts.replaced()).add("unknown", counts.unknown())
        .add("resolved", counts.resolved()).add("accepted", counts.accepted()).add("notes", scan.response().notes())
        .add("items", scan.items().stream().map(IncidentPrinter::fields).toList())
        .add("credentials", scan.response().credentials().stream().map(IncidentPrinter::fields).toList());
  }

  private static Fields fields(IncidentItem item) {
    return new Fields().add("id", item.id()).add("state", item.state().wire()).add("kind", item.kind())
        .add("name", item.name()).add("detail", item.detail()).add("commands", item.commands())
        .add("via", item.via()).add("needsForce", item.needsForce()).add("actor", item.actor())
        .add("count", item.count()).add("first", item.first()).add("last", item.last())
        .add("version", item.version()).add("keys", item.keys()).add("basis", item.basis())
        .add("resolution", fields(item.resolution()))
        .add("places", item.places().stream().map(IncidentPrinter::fields).toList()).add("covered", item.covered())
        .add("setting", item.setting());
  }

  private static Fields fields(CredentialPlace place) {
    return new Fields().add("path", place.path()).add("version", place.version()).add("key", place.key())
        .add("field", place.field()).add("mark", place.mark()).add("localMark", place.localMark());
  }

  private static @Nullable Fields fields(@Nullable IncidentEvent event) {
    return event == null
        ? null
        : new Fields().add("actor", event.actor()).add("login", event.login()).add("time", event.time())
            .add("reason", event.reason())
            .add("position", event.position() == null ? null : event.position().toString());
  }
}
