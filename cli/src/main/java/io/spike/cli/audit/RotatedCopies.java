package io.spike.cli.audit;

import io.spike.api.CredentialPlace;
import io.spike.api.ReplacementPlan;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
    plans(scan).forEach(plan -> PlaceSelection.placesOf(plan).forEach(places::add));
    PlaceSelection.of(parsed).requireAmong(places);
  }

  /** A node that lists no credentials may not have the route. */
  private List<ReplacementPlan> plans(IncidentCalls.Scan scan) {
    return scan.response().credentials().stream().allMatch(row -> row.places().isEmpty())
        ? List.of()
        : calls.planReplacement(id, "", "");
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
    SecretTexts texts = new SecretTexts(calls.client());
    RotatedValue rotated = chooseSource(listed, RotatedValue.findAll(calls.client(), listed, texts)).orElse(null);
    if (rotated == null)
      return false;
    // The copies of the previous credential may have been in the same secrets.
    ReplacementPlan plan = calls.planReplacement(id, listed.credential(), rotated.value()).getFirst();
    if (skipIfExposed(plan))
      return false;
    Replacement replacement = new Replacement(calls.client(), plan, PlaceSelection.of(parsed), texts);
    replacement.follow(rotated);
    replacement.printPlan(screen);
    if (isDryRun || !replacement.hasWrites())
      return false;
    if (!parsed.has(REPLACE_COPIES)) {
      if (!Confirmation.offer(screen, "Write the new value of " + rotated.source().place().label() + " there?"))
        return false;
      ReplacementPlan newer = calls.planReplacement(id, listed.credential(), rotated.value()).getFirst();
      if (skipIfExposed(newer))
        return false;
      replacement.recheck(newer);
    }
    replacement.write(rotated.value(), screen);
    return true;
  }

  private boolean skipIfExposed(ReplacementPlan plan) {
    if (!plan.knownAs().isEmpty())
      skip(plan, "the rule's new value is exposed too; end the subject's access, and rotate again");
    return !plan.knownAs().isEmpty();
  }

  /** Whoever plants the old value under a rule of their own would otherwise know the copies' new one. */
  private Optional<RotatedValue> chooseSource(ReplacementPlan plan, List<RotatedValue> all) {
    List<RotatedValue> selected = all.stream().filter(each -> PlaceSelection.of(parsed).includes(each.source().place()))
        .toList();
    List<RotatedValue> trusted = selected.isEmpty()
        ? all.stream().filter(each -> each.source().doubts().isEmpty()).toList()
        : selected;
    if (trusted.size() == 1 && trusted.getFirst().source().refusal().isEmpty())
      return Optional.of(trusted.getFirst());
    if (all.isEmpty())
      skip(plan, "its rule has not finished a rotation; repeat the command once it has");
    else if (trusted.size() == 1)
      skip(plan, trusted.getFirst().source().place().label() + " has the new value, and "
          + trusted.getFirst().source().refusal());
    else
      skip(plan,
          "confirm the rule to follow with " + all.stream().map(RotatedValue::source)
              .map(source -> PlaceSelection.argumentFor(source.place())
                  + (source.doubts().isEmpty() ? "" : " (" + String.join("; ", source.doubts()) + ")"))
              .collect(Collectors.joining(" or ")));
    return Optional.empty();
  }

  private void skip(ReplacementPlan plan, String reason) {
    calls.console().notice("did not update the copies of " + plan.name() + ": " + reason);
  }
}
