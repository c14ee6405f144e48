package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.Set;

/**
 * Checks the results of list requests against the writes and destroys that preceded them. The Vault API keeps listing a
 * destroyed secret, and responds with 404 for an empty folder.
 */
public final class ListChecker implements Checker {

  @Override
  public List<String> check(History history) {
    Map<String, List<Operation>> byKey = history.operationsByKey(Workload.DESTROY);
    List<String> violations = new ArrayList<>();
    history.operations()
        .filter(list -> list.is(Action.LIST) && (list.is(Outcome.OK) || list.result().status() == 404))
        .forEach(list -> {
          Set<String> keys = new TreeSet<>(list.result().names());
          byKey.keySet().stream().filter(key -> key.startsWith(list.key())).forEach(keys::add);
          for (String key : keys) {
            boolean listed = list.result().names().contains(key);
            if (!isPossible(listed, list, byKey.getOrDefault(key, List.of()))) {
              violations.add(list + (listed ? " contains " : " lacks ") + key);
            }
          }
        });
    return violations;
  }

  private static boolean isPossible(boolean listed, Operation list, List<Operation> operationsOnKey) {
    boolean hidesDestroyed = list.request().api() == Api.NATIVE;
    return listed
        ? mayPrecede(Action.PUT, list, operationsOnKey)
            && !(hidesDestroyed && precedes(Action.DESTROY, list, operationsOnKey))
        : !precedes(Action.PUT, list, operationsOnKey)
            || (hidesDestroyed && mayPrecede(Action.DESTROY, list, operationsOnKey));
  }

  private static boolean precedes(Action action, Operation list, List<Operation> operationsOnKey) {
    return operationsOnKey.stream()
        .anyMatch(other -> other.is(action) && other.is(Outcome.OK) && other.end() < list.call());
  }

  private static boolean mayPrecede(Action action, Operation list, List<Operation> operationsOnKey) {
    return operationsOnKey.stream().anyMatch(
        other -> other.is(action) && (other.is(Outcome.OK) || other.is(Outcome.UNKNOWN)) && other.call() < list.end());
  }
}
