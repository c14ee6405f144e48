package io.spike.chaos.check;

import io.spike.chaos.check.Register.Step;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Seconds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the operations on each register (a secret that the clients read and write concurrently) take effect in
 * one order that agrees with real time.
 *
 * <p>This needs no backtracking. Version numbers order the writes, and all other operations leave the state unchanged,
 * so it is safe to take those as early as possible. {@link PorcupineChecker} repeats the check with a general search.
 */
public final class LinearizabilityChecker implements Checker {

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    Register.steps(history)
        .forEach((key, steps) -> findViolation(steps).ifPresent(reason -> violations.add(key + ": " + reason)));
    return violations;
  }

  static Optional<String> findViolation(List<Step> steps) {
    List<Step> pending = new ArrayList<>(steps);
    pending.sort(Comparator.comparingLong(Step::call));
    Register state = Register.EMPTY;
    while (!pending.isEmpty()) {
      // No operation can take effect after another that was called after it ended.
      Step earliestEnding = pending.stream().min(Comparator.comparingLong(Step::end)).orElseThrow();
      int chosen = -1;
      Register next = null;
      for (int i = 0; i < pending.size() && pending.get(i).call() <= earliestEnding.end() && !state.equals(next); i++) {
        Register result = state.apply(pending.get(i));
        if (result != null) {
          chosen = i;
          next = result;
        }
      }
      if (next == null) {
        return Optional.of("%s (request %s, ended at %s, %s, version %d, data %s) cannot follow version %d with %s"
            .formatted(earliestEnding.action(), earliestEnding.id(),
                earliestEnding.end() == Long.MAX_VALUE ? "an unknown time" : Seconds.format(earliestEnding.end()),
                earliestEnding.ok() ? "succeeded" : "rejected", earliestEnding.version(), earliestEnding.data(),
                state.version(), state.data()));
      }
      pending.remove(chosen);
      state = next;
    }
    return Optional.empty();
  }
}
