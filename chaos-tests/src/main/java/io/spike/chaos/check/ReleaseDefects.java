package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Result;
import java.io.IOException;
import java.util.List;

/**
 * Runs a checker without the two known defects of release 4454067, for as long as a node ran that release: a read can
 * be older than an earlier read, and a retried patch can get 409. Reads must still reflect every acknowledged write.
 */
public record ReleaseDefects(Checker checker) implements Checker {

  @Override
  public List<String> check(History history) throws IOException, InterruptedException {
    long upgraded = history.of(Event.FaultWindow.class).filter(fault -> fault.fault().equals("upgrade-node"))
        .mapToLong(Event.FaultWindow::end).max().orElse(0);
    return checker.check(new History(history.events().stream().map(
        event -> event instanceof Operation operation && operation.call() < upgraded
            ? excuse(operation, upgraded)
            : event)
        .toList()));
  }

  private static Operation excuse(Operation operation, long upgraded) {
    boolean retriedPatch = operation.is(Action.PATCH) && operation.is(Outcome.UNKNOWN)
        && operation.result().status() == 409;
    return new Operation(operation.call(),
        operation.is(Action.READ) ? Math.max(operation.end(), upgraded) : operation.end(),
        operation.node(), operation.request(),
        retriedPatch ? Result.failure(Outcome.UNKNOWN, 0, "") : operation.result());
  }
}
