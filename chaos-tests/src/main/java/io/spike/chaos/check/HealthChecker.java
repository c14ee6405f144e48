package io.spike.chaos.check;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Seconds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares the health that the nodes reported with what their clients saw. */
public final class HealthChecker implements Checker {

  /** How long a node may stay ready while it fails every request. */
  public static final Duration MAX_FALSE_READINESS = Duration.ofSeconds(10);

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    Map<String, Long> readySince = new TreeMap<>();
    for (Event.Readiness change : history.eventsOfType(Event.Readiness.class).toList()) {
      if (change.ready()) {
        readySince.putIfAbsent(change.node(), change.time());
      } else if (readySince.remove(change.node()) instanceof Long start) {
        findFalseReadiness(history, change.node(), start, change.time()).ifPresent(violations::add);
      }
    }
    readySince
        .forEach((node, start) -> findFalseReadiness(history, node, start, Long.MAX_VALUE).ifPresent(violations::add));
    history.eventsOfType(Event.ReportedOutage.class)
        .filter(report -> history.operations().noneMatch(
            operation -> hasFailed(operation) && operation.call() <= report.end() && operation.end() >= report.call()))
        .forEach(report -> violations.add("the status reported the outage %s at %s, while no request failed"
            .formatted(report.code(), Seconds.format(report.end()))));
    return violations;
  }

  /** Uses only the times at which requests ended, because a retried request may have begun on another node. */
  private static Optional<String> findFalseReadiness(History history, String node, long start, long end) {
    long firstFailure = Long.MAX_VALUE;
    for (Operation operation : history.operations()
        .filter(each -> each.node().equals(node) && each.end() >= start && each.end() <= end)
        .sorted(Comparator.comparingLong(Operation::end)).toList()) {
      firstFailure = hasFailed(operation) ? Math.min(firstFailure, operation.end()) : Long.MAX_VALUE;
      if (operation.end() - firstFailure >= MAX_FALSE_READINESS.toNanos()) {
        return Optional.of("%s was ready, but failed every request from %s to %s".formatted(node,
            Seconds.format(firstFailure), Seconds.format(operation.end())));
      }
    }
    return Optional.empty();
  }

  private static boolean hasFailed(Operation operation) {
    return operation.is(Outcome.UNKNOWN) || operation.is(Outcome.NOT_SENT);
  }
}
