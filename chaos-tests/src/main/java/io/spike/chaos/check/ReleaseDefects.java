package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Makes checkers tolerate the known defects of release 4454067, for as long as a node ran that release. */
public final class ReleaseDefects {

  private static final String RELEASE = "4454067";

  private final boolean tolerateDefects;

  /** @param upgradedFrom the commit that an upgrade starts from; nothing is tolerated for another release */
  public ReleaseDefects(String upgradedFrom) {
    tolerateDefects = upgradedFrom.equals(RELEASE);
  }

  /** A read can be older than an earlier read. It must still reflect every acknowledged write. */
  public Checker withUnorderedReads(Checker checker) {
    return adjust(checker, (operation, upgradeEndTime) -> Stream.of(operation.is(Action.READ)
        ? new Operation(operation.call(), Math.max(operation.end(), upgradeEndTime), operation.node(),
            operation.request(),
            operation.result())
        : operation));
  }

  /** For Porcupine, whose search would try every subset of unordered reads. */
  public Checker withoutReads(Checker checker) {
    return adjust(checker, (operation, _) -> Stream.<Event>of(operation).filter(_ -> !operation.is(Action.READ)));
  }

  /** A retried patch can get 409, and a node that is shutting down can respond with 400. */
  public Checker withoutWrongStatuses(Checker checker) {
    return adjust(checker, (operation, _) -> Stream.<Event>of(operation).filter(_ -> !hasKnownWrongStatus(operation)));
  }

  private static boolean hasKnownWrongStatus(Operation operation) {
    int status = operation.result().status();
    return (status == 409 && operation.is(Action.PATCH) && operation.is(Outcome.UNKNOWN))
        || (status == 400 && operation.result().error().contains("the request body could not be read"));
  }

  private Checker adjust(Checker checker, BiFunction<Operation, Long, Stream<Event>> change) {
    if (!tolerateDefects) {
      return checker;
    }
    return history -> {
      long upgradeEndTime = history.eventsOfType(Event.FaultWindow.class)
          .filter(fault -> fault.fault().equals("upgrade-node"))
          .mapToLong(Event.FaultWindow::end).max().orElse(0);
      return checker.check(new History(history.events().stream()
          .flatMap(event -> event instanceof Operation operation && operation.call() < upgradeEndTime
              ? change.apply(operation, upgradeEndTime)
              : Stream.of(event))
          .toList()));
    };
  }
}
