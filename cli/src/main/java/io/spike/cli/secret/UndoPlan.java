package io.spike.cli.secret;

import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoPlanResponse;
import io.spike.api.UndoStep;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** All pages of the server's plan for some folders. The fields are those of {@link UndoPlanResponse}. */
record UndoPlan(List<UndoStep> steps, Set<String> unchecked, Set<String> warnings) {

  static UndoPlan fetch(SpikeClient client, List<String> prefixes, UndoPlanRequest selection) throws CommandException {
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

  UndoPlan filter(Predicate<UndoStep> isSelected) {
    return new UndoPlan(steps.stream().filter(isSelected).toList(), unchecked, warnings);
  }

  List<UndoStep> steps(UndoStep.Status status) {
    return filter(step -> step.status() == status).steps;
  }
}
