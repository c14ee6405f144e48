package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.util.List;

/** Checks that a fault reaches clients only as 503 or as no response, never as an error that blames the request. */
public final class StatusChecker implements Checker {

  @Override
  public List<String> check(History history) {
    return history.operations().filter(operation -> !isExpected(operation))
        .map(operation -> operation + " got " + operation.result().status() + ": " + operation.result().error())
        .toList();
  }

  private static boolean isExpected(Operation operation) {
    int status = operation.result().status();
    if (operation.is(Outcome.OK) || status == 0 || status == 503) {
      return true;
    }
    if (!operation.is(Workload.REGISTER)) {
      return status < 500;
    }
    // After an attempt with an unknown outcome, a patch can still find that the secret does not exist.
    return Register.isObservation(operation) || (operation.is(Action.PATCH) && status == 404);
  }
}
