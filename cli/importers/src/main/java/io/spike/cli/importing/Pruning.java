package io.spike.cli.importing;

import io.spike.cli.config.model.Step;
import io.spike.cli.importing.Provenance.Origin;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Collects where existing objects differ from the source. Each difference is either removed or reported. */
final class Pruning {
  /** In the order of execution. */
  enum Kind {
    /** Only takes access away. */
    REVOCATION,
    /** Takes access away, and may give other access. */
    ACCESS, DATA, PERMANENT;

    boolean revokes() {
      return compareTo(ACCESS) <= 0;
    }
  }

  /** @param action what the task does to the object */
  record Change(Kind kind, String action, Step.Task task) {}

  /** Shows the changes; returns the last confirmed kind, or empty to cancel. */
  @FunctionalInterface
  interface Approval {
    Optional<Kind> ask(Table changes, boolean hasPermanent) throws CommandException;
  }

  private record Difference(String what, String description, Origin origin, Change change) {}

  private final List<Difference> differences = new ArrayList<>();
  private final ImportReport report;
  private String refusal = "";
  private boolean isRevoked = true;

  Pruning(ImportReport report) {
    this.report = report;
  }

  synchronized void add(String what, String description, Origin origin, Change change) {
    differences.add(new Difference(what, description, origin, change));
  }

  boolean has(Kind kind) {
    return differences.stream().anyMatch(each -> each.change.kind == kind && each.origin == Origin.UNCHANGED);
  }

  /** Prevents all changes. */
  synchronized void refuse(String reason) {
    refusal = reason;
  }

  /** Notes access that the source does not grant, and that no change here removes. */
  void markUnrevoked() {
    isRevoked = false;
  }

  /** Changes nothing. */
  void reportAll() {
    differences.forEach(this::report);
  }

  /** Returns whether new values may follow: not after a cancellation, nor while imported access remains that the source has revoked. */
  boolean apply(Approval approval) throws CommandException {
    if (!refusal.isEmpty()) {
      reportAll();
      report.skip("all changes", refusal);
      return false;
    }
    List<Difference> prunable = differences.stream().filter(each -> each.origin == Origin.UNCHANGED)
        .sorted(Comparator.comparing(each -> each.change.kind)).toList();
    Table table = new Table("TO CHANGE", "PERMANENT", "ACTION");
    prunable
        .forEach(each -> table.row(each.what, each.change.kind == Kind.PERMANENT ? "yes" : "no", each.change.action));
    Optional<Kind> approved = prunable.isEmpty()
        ? Optional.of(Kind.DATA)
        : approval.ask(table, prunable.getLast().change.kind == Kind.PERMANENT);
    if (approved.isEmpty()) {
      reportAll();
      return false;
    }
    differences.stream().filter(each -> each.origin != Origin.UNCHANGED).forEach(this::report);
    isRevoked &= differences.stream().noneMatch(each -> each.change.kind.revokes() && each.origin != Origin.UNCHANGED);
    for (Difference each : prunable) {
      if (!isRevoked && each.change.kind != Kind.REVOCATION)
        report.skip(each.what, each.description + "; it stays until the remaining access is revoked");
      else if (each.change.kind.compareTo(approved.get()) > 0)
        report(each);
      else if (!make(each) && each.change.kind.revokes())
        isRevoked = false;
    }
    if (!isRevoked)
      report.skip("new values and remaining changes",
          "this cluster may grant access that the source does not; resolve that, or import without --prune");
    return isRevoked;
  }

  private boolean make(Difference difference) {
    Optional<String> rejection = ImportTarget.attempt(difference.change.task);
    rejection.ifPresentOrElse(
        reason -> report.skip(difference.what, difference.description + "; the change was " + reason),
        () -> report.addChange(difference.what, difference.change.action));
    return rejection.isEmpty();
  }

  private void report(Difference difference) {
    String action = difference.change.action;
    report.skip(difference.what, difference.description + "; " + switch (difference.origin) {
      case UNCHANGED -> "--prune"
          + (difference.change.kind == Kind.PERMANENT ? " with " + PrunePlan.CONFIRM_DESTROY : "") + " would " + action;
      case CHANGED -> "it was changed here, or another source has it too, so " + action + " yourself";
      case ELSEWHERE -> "it also serves another mount or source, so select all mounts, or import into another tenant";
      case UNRECORDED -> "no import is on record for it, so " + action + " yourself if the source is right";
    });
  }
}
