package io.spike.cli.secret;

import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoPlanResponse;
import io.spike.api.UndoStep;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** All pages of the server's plan for some folders. The fields are those of {@link UndoPlanResponse}. */
record UndoPlan(List<UndoStep> steps, Set<String> unchecked, Set<String> warnings) {

  static UndoPlan fetch(SpikeClient client, Console console, List<String> prefixes, UndoPlanRequest selection)
      throws CommandException {
    try (Progress progress = Progress.start(console, "planning", "secrets", 0)) {
      return fetch(client, prefixes, selection, progress);
    }
  }

  private static UndoPlan fetch(SpikeClient client, List<String> prefixes, UndoPlanRequest selection, Progress progress)
      throws CommandException {
    // Folders may overlap.
    Map<String, UndoStep> steps = new TreeMap<>();
    Set<String> unchecked = new TreeSet<>();
    Set<String> warnings = new TreeSet<>();
    List<String> empty = new ArrayList<>(prefixes);
    for (String prefix : prefixes) {
      String after = "";
      do {
        UndoPlanResponse page = fetchPage(client, selection.withPage(prefix, after));
        page.steps().forEach(step -> steps.put(step.path(), step));
        unchecked.addAll(page.unchecked());
        warnings.addAll(page.warnings());
        if (page.checked() > 0 || !page.unchecked().isEmpty())
          empty.removeIf(prefix::equals);
        progress.advance(page.checked());
        after = page.next();
      } while (!after.isEmpty());
    }
    if (empty.size() == prefixes.size())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found"
          + (empty.contains("") ? "" : " under " + String.join(", ", empty)) + ".");
    // An interrupted command may not have reached all of its folders.
    empty.forEach(prefix -> warnings.add("no secrets that you may list were found under " + prefix));
    return new UndoPlan(List.copyOf(steps.values()), unchecked, warnings);
  }

  private static UndoPlanResponse fetchPage(SpikeClient client, UndoPlanRequest request) throws CommandException {
    try {
      return client.call(SecretEndpoints.PLAN_UNDO, request);
    } catch (SpikeException e) {
      throw CallErrors.of(e, /* write= */ false).withDetail("Nothing was changed.");
    }
  }

  /**
   * Skips the deletion of a move's destination if its source is not restored. The log does not record moves, so any change
   * that its actor followed directly with a delete counts as one.
   */
  UndoPlan keepingOnlyCopies() {
    Map<String, UndoStep> byPath = new TreeMap<>();
    Map<String, UndoStep> previousByActor = new HashMap<>();
    for (UndoStep step : steps.stream().sorted(Comparator.comparing(UndoStep::before)).toList()) {
      byPath.put(step.path(), step);
      UndoStep copy = previousByActor.put(step.actor(), step);
      boolean staysDeleted = !step.deletion().isEmpty() && step.status() != UndoStep.Status.READY
          && step.status() != UndoStep.Status.DONE;
      if (staysDeleted && copy != null && !copy.delete().isEmpty())
        byPath.put(copy.path(),
            skip(copy, "it may be the only copy of " + step.path() + "; if not, delete it yourself"));
    }
    return new UndoPlan(List.copyOf(byPath.values()), unchecked, warnings);
  }

  private static UndoStep skip(UndoStep step, String reason) {
    return new UndoStep(step.path(), step.time(), step.actor(), step.before(), step.deletion(),
        UndoStep.Status.IMPOSSIBLE, step.current(), List.of(), 0, List.of(), reason);
  }

  UndoPlan filter(Predicate<UndoStep> isSelected) {
    return new UndoPlan(steps.stream().filter(isSelected).toList(), unchecked, warnings);
  }

  List<UndoStep> steps(UndoStep.Status status) {
    return filter(step -> step.status() == status).steps;
  }
}
