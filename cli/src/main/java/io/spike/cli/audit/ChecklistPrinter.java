package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.access.EscapedIds;
import io.spike.api.text.Printable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Prints an incident's to-do list for people. */
record ChecklistPrinter(PrintStream out, Incident incident, IncidentChecklist checklist, boolean isDiscardable) {

  private static final String INDENT = "      ";
  private static final int MAX_FOLDED_NAMES = 20;

  void print(boolean showsResolved) {
    printLine(IncidentPrinter.headline(incident, checklist.counts()));
    IncidentEvent closing = incident.discarded() ? incident.closed() : incident.lastClosed();
    if (closing != null)
      printLine((incident.discarded() ? "Discarded" : "Closed") + " by " + IncidentPrinter.author(closing)
          + IncidentPrinter.timeAndReason(closing));
    if (incident.reopened() != null)
      printLine("Reopened" + IncidentPrinter.timeAndReason(incident.reopened()));
    for (IncidentChecklist.Section section : checklist.sections()) {
      out.println();
      printLine(section.title() + ": " + section.progress());
      if (!showsResolved && section.name().equals(IncidentChecklist.SETTINGS))
        printFolded(section.unresolved());
      else
        (showsResolved ? section.rows() : section.unresolved()).forEach(this::printRow);
    }
    List<String> steps = incident.isOpen() && !incident.id().isEmpty() ? nextSteps() : List.of();
    if (!steps.isEmpty()) {
      out.println();
      printLine("Next steps:");
      steps.forEach(step -> printLine("  " + step));
    }
  }

  private void printFolded(List<IncidentItem> rows) {
    List<String> names = rows.stream().flatMap(row -> row.places().stream()).map(CredentialPlace::mark).distinct()
        .sorted().toList();
    if (!names.isEmpty())
      printLine("  " + String.join(", ", names.subList(0, Math.min(names.size(), MAX_FOLDED_NAMES)))
          + (names.size() > MAX_FOLDED_NAMES ? " and " + (names.size() - MAX_FOLDED_NAMES) + " more" : ""));
  }

  private void printRow(IncidentItem row) {
    printLine("  %s  %-8s  %s".formatted(row.id(), row.isAccepted() ? "accepted" : row.state().wire(), label(row)));
    row.places().stream().map(CredentialPlace::label).distinct().forEach(place -> printLine(INDENT + "in " + place));
    printLine(INDENT + row.detail() + checklist.originOf(row).map(via -> " (through " + label(via) + ")").orElse(""));
    IncidentEvent resolution = row.resolution();
    if (resolution != null) {
      printLine(INDENT + row.basis() + ": " + resolution.reason()
          + (resolution.actor().isEmpty() ? "" : " (" + IncidentPrinter.author(resolution) + ")"));
    }
    // One of the next steps confirms all replaced rows.
    if (row.state() != State.REPLACED)
      row.commands().forEach(command -> printLine(INDENT + command));
  }

  private static String label(IncidentItem item) {
    return item.isCredential() ? item.name() : item.kind() + " " + EscapedIds.toReadable(item.name());
  }

  private List<String> nextSteps() {
    String id = incident.id();
    if (incident.unresolved() == 0)
      return List.of("spike incident close " + id);
    List<IncidentItem> rows = checklist.rows().stream().filter(row -> row.state() != State.RESOLVED && !row.setting())
        .toList();
    List<String> steps = new ArrayList<>();
    if (isDiscardable)
      steps.add("If the subject is misspelled: spike incident close " + id + " --discard --reason REASON");
    if (checklist.hasUnresolvedAccess())
      steps.add("End the access first, or new values can be exposed again.");
    if (rows.stream().flatMap(row -> row.places().stream()).anyMatch(place -> !place.mark().isEmpty()))
      steps.add("Mark what is not secret: spike incident mark " + id + " NAME... --reason REASON");
    if (checklist.rows().stream().anyMatch(row -> row.setting() && row.state() != State.RESOLVED))
      steps.add("Check that no setting is a weak password, then: spike incident mark " + id + " --settings");
    if (rows.stream().anyMatch(row -> row.state() != State.REPLACED))
      steps.add("Run each row's command, then see what is left: spike incident get " + id);
    if (rows.stream().anyMatch(row -> row.state() == State.REPLACED))
      steps.add(
          "Revoke the replaced values, then confirm: spike incident resolve " + id + " --replaced --reason REASON");
    return steps;
  }

  private void printLine(String text) {
    out.println(Printable.line(text));
  }
}
