package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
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
    return switch (operation.request().workload()) {
      // After an attempt with an unknown outcome, a patch can still find that the secret does not exist.
      case REGISTER -> Register.isInformativeRejection(operation) || (operation.is(Action.PATCH) && status == 404);
      case DESTROY -> status == 404;
      case POLICY -> status == 404 || status == 401 || status == 403;
      case TOKEN -> status == 404 || status == 403;
      case SUSPENSION -> status == 404 || status == 423;
      case ERASURE -> status == 404 || status == 410;
    };
  }
}
