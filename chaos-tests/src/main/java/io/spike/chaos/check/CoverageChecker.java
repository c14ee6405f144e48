package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Fails a fault test that did too little for its other checks to mean anything. A register is a secret that the clients
 * read and write concurrently.
 *
 * @param faults the number of faults in the schedule
 * @param leaderChanges the number that the scenario must cause at least
 */
public record CoverageChecker(int faults, int leaderChanges) implements Checker {

  private static final int REGISTER_OPERATIONS_PER_FAULT = 40;

  @Override
  public List<String> check(History history) {
    List<String> missing = new ArrayList<>();
    require(history.eventsOfType(Event.FaultWindow.class).count(), faults, "faults", missing);
    require(history.leaderChanges(), leaderChanges, "leader changes", missing);
    missing.addAll(missingRequests(history, faults));
    require(history.eventsOfType(Event.WatchClosed.class).count(), 1, "watches", missing);
    require(history.eventsOfType(Event.Replica.class).count(), 3, "compared replicas", missing);
    return missing;
  }

  /** The kinds of request that have not succeeded often enough yet. */
  public static List<String> missingRequests(History history, int faults) {
    List<String> missing = new ArrayList<>();
    require(countSucceeded(history, operation -> operation.is(Workload.REGISTER)),
        (long) REGISTER_OPERATIONS_PER_FAULT * faults, "successful operations on registers", missing);
    for (Api api : Api.values()) {
      for (Action action : List.of(Action.READ, Action.PUT, Action.CAS, Action.PATCH)) {
        require(countSucceeded(history, operation -> operation.is(Workload.REGISTER) && operation.is(action)
            && operation.request().api() == api), 1, "successful " + api + " " + action + " operations", missing);
      }
    }
    require(countSucceeded(history, operation -> operation.is(Action.LIST)), 1, "successful lists", missing);
    for (Workload workload : List.of(Workload.DESTROY, Workload.POLICY, Workload.TOKEN, Workload.SUSPENSION)) {
      require(countSucceeded(history, operation -> operation.is(workload) && operation.is(Action.READ)), 1,
          "successful reads in the " + workload + " workload", missing);
      require(
          countSucceeded(history,
              operation -> operation.is(workload) && (operation.is(Action.REVOKE) || operation.is(Action.DESTROY))),
          1, "revocations in the " + workload + " workload", missing);
    }
    return missing;
  }

  private static long countSucceeded(History history, Predicate<Operation> filter) {
    return history.operations().filter(operation -> operation.is(Outcome.OK)).filter(filter).count();
  }

  private static void require(long actual, long minimum, String description, List<String> missing) {
    if (actual < minimum) {
      missing.add("%d %s, fewer than the required %d".formatted(actual, description, minimum));
    }
  }
}
