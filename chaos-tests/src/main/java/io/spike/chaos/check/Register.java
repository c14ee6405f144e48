package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The model of a secret that linearizability is checked against: a versioned read-write register. Version 0 means that
 * it does not exist.
 */
record Register(long version, Map<String, String> data) {

  static final Register EMPTY = new Register(0, Map.of());

  /**
   * An operation with a known result, sent at time {@code call} and answered at {@code end}.
   *
   * @param ok false for a failed check-and-set, or if the secret was not found
   * @param expected the version that a check-and-set requires
   * @param version the version that was read or written; 0 if the response does not say
   * @param data the fields that were read or written
   */
  record Step(String id, long call, long end, Action action, boolean ok, long expected, long version,
      Map<String, String> data) {}

  /** The state after {@code step}, or null if it cannot have its result in this state. */
  @Nullable
  Register apply(Step step) {
    if (!step.ok()) {
      return (step.action() == Action.CAS ? version != step.expected() : version == 0) ? this : null;
    }
    if (step.action() == Action.READ) {
      return version > 0 && data.equals(step.data()) && (step.version() == 0 || step.version() == version)
          ? this
          : null;
    }
    if (step.version() != version + 1 || (step.action() == Action.CAS && step.expected() != version)
        || (step.action() == Action.PATCH && version == 0)) {
      return null;
    }
    Map<String, String> next = new HashMap<>(step.action() == Action.PATCH ? data : Map.of());
    next.putAll(step.data());
    return new Register(step.version(), next);
  }

  /**
   * The steps of each register. The stored versions settle every write with an unknown outcome: it is either dropped,
   * or known to have created its version at some time after its call. That keeps the search nearly linear.
   */
  static Map<String, List<Step>> steps(History history) {
    Map<String, Long> stored = new HashMap<>();
    history.eventsOfType(StoredVersion.class)
        .forEach(version -> stored.putIfAbsent(version.data().getOrDefault(Request.REQUEST_ID_FIELD, ""),
            version.version()));
    Map<String, List<Step>> steps = new TreeMap<>();
    history.operationsByKey(Workload.REGISTER).forEach((key, operations) -> {
      List<Step> knownSteps = new ArrayList<>();
      for (Operation operation : operations) {
        Long version = stored.get(operation.request().id());
        if (operation.is(Outcome.OK) || isInformativeRejection(operation)) {
          knownSteps.add(step(operation, operation.end(), operation.is(Outcome.OK), operation.result().version()));
        } else if (operation.is(Outcome.UNKNOWN) && version != null) {
          knownSteps.add(step(operation, Long.MAX_VALUE, true, version));
        }
      }
      steps.put(key, knownSteps);
    });
    return steps;
  }

  /** Whether a rejection says something about the register. Vault reports a failed check-and-set as 400. */
  static boolean isInformativeRejection(Operation operation) {
    int status = operation.result().status();
    return operation.is(Outcome.REJECTED) && switch (operation.request().action()) {
      case READ, PATCH -> status == 404;
      case CAS -> status == 409 || (status == 400 && operation.result().error().contains("check-and-set"));
      default -> false;
    };
  }

  private static Step step(Operation operation, long end, boolean ok, long version) {
    Request request = operation.request();
    return new Step(request.id(), operation.call(), end, request.action(), ok, request.expected(), version,
        operation.is(Action.READ) ? operation.result().data() : request.data());
  }
}
