package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.ReplacementPlan;
import io.spike.api.RewritePlan;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Offers to give the copies of rotated passwords their rule's new value, also after an earlier command's rotation. */
record RotatedCopies(IncidentCalls calls, String id, ParsedArguments parsed) {

  static final String REPLACE_COPIES = "--replace-copies";

  static Command addTo(Command command) {
    return command
        .with(Flag.toggle("write each rotated password to its copies without a prompt; --yes alone does not",
            REPLACE_COPIES))
        .with(PlaceSelection.flag());
  }

  /** Call it before anything is rotated. */
  void requireValidSelection(IncidentCalls.Scan scan) throws CommandException {
    if (!parsed.has(PlaceSelection.PLACE))
      return;
    List<CredentialPlace> places = new ArrayList<>();
    scan.response().credentials().forEach(row -> places.addAll(row.places()));
    plans(scan).forEach(plan -> plan.former().forEach(former -> places.add(former.place())));
    PlaceSelection.of(parsed).requireAmong(places);
  }

  /** A node that lists no credentials may not have the route. */
  private List<ReplacementPlan> plans(IncidentCalls.Scan scan) {
    return scan.response().credentials().stream().allMatch(row -> row.places().isEmpty())
        ? List.of()
        : calls.listRotated(id);
  }

  /** Returns whether it may have written a secret. */
  boolean offer(IncidentCalls.Scan scan, boolean isDryRun) throws CommandException {
    boolean hasWritten = false;
    for (ReplacementPlan plan : plans(scan)) {
      if (parsed.has(REPLACE_COPIES) || (!isDryRun && Confirmation.canPrompt(parsed, calls.console())))
        hasWritten |= offer(plan, isDryRun);
      else
        calls.console().notice("to update the copies of " + plan.name() + ", run 'spike incident rotate " + id + " "
            + REPLACE_COPIES + "'");
    }
    return hasWritten;
  }

  private boolean offer(ReplacementPlan listed, boolean isDryRun) throws CommandException {
    // Standard output is for the incident, and may be redirected.
    Console screen = calls.console().withOutputOnStderr();
    Replacement replacement = new Replacement(calls, screen, id, listed.credential(), true, PlaceSelection.of(parsed));
    boolean canPrompt = !isDryRun && Confirmation.canPrompt(parsed, screen);
    RewritePlan plan = replacement.plan("");
    for (RewritePlan.Edit rule : plan.rules()) {
      if (canPrompt && replacement.offer("Give the copies of " + listed.name() + " the new value of", rule)) {
        plan = replacement.plan("");
        break;
      }
    }
    if (isRejected(listed, plan) || !replacement.review(listed.name(), plan, canPrompt) || isDryRun
        || !(parsed.has(REPLACE_COPIES)
            || Confirmation.offer(screen, "Write the new value of " + plan.source() + " there?")))
      return false;
    plan = replacement.plan("");
    if (isRejected(listed, plan))
      return false;
    replacement.write(plan);
    return true;
  }

  private boolean isRejected(ReplacementPlan listed, RewritePlan plan) {
    String choices = plan.rules().stream()
        .map(rule -> PlaceSelection.argumentFor(rule.label())
            + (rule.doubt().isEmpty() ? "" : " (" + rule.doubt() + ")"))
        .collect(Collectors.joining(" or "));
    if (!plan.rejection().isEmpty())
      calls.console().notice("did not update the copies of " + listed.name() + ": " + plan.rejection()
          + (choices.isEmpty() ? "" : " with " + choices));
    return !plan.rejection().isEmpty();
  }
}
