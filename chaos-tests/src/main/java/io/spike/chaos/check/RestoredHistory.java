package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Seconds;
import io.spike.chaos.history.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a cluster that was restored from its backup target against the history of the lost one. Each check returns its violations.
 *
 * @param position where the restore said that it ended
 */
public record RestoredHistory(History history, long position) {

  public static RestoredHistory of(History history) {
    return new RestoredHistory(history,
        history.eventsOfType(Event.Restored.class).findFirst().orElseThrow().position());
  }

  /** The state has exactly the changes up to the position. A change without a response may be on either side. */
  public List<String> checkPrefix() {
    long cutTime = lostChanges().mapToLong(Operation::end).min().orElse(Long.MAX_VALUE);
    Predicate<Operation> mayBeRestored = change -> isRestored(change)
        || (change.is(Outcome.UNKNOWN) && change.call() < cutTime);
    Set<String> removed = removedKeys(this::isRestored);
    Set<String> maybeRemoved = removedKeys(mayBeRestored);
    Map<String, List<Event.StoredVersion>> unexplained = new HashMap<>(
        DurabilityChecker.storedVersionsByRequestId(history));
    List<String> violations = new ArrayList<>();
    for (Operation put : changes().filter(change -> change.is(Action.PUT)).toList()) {
      List<Event.StoredVersion> stored = unexplained.remove(put.request().id());
      String write = put + " at position " + put.result().position();
      if (stored == null) {
        if (isRestored(put) && !maybeRemoved.contains(put.key())) {
          violations.add(write + " is missing from the restore to " + position);
        }
      } else if (!mayBeRestored.test(put)) {
        violations.add(write + " must not be in the restore to " + position);
      } else if (removed.contains(put.key())) {
        violations.add(write + " is readable, although it was destroyed or erased by " + position);
      } else if (!stored.equals(List.of(new Event.StoredVersion(put.key(),
          put.is(Outcome.OK) ? put.result().version() : stored.getFirst().version(), put.request().data())))) {
        violations.add(write + " was restored as " + stored);
      }
    }
    unexplained.values().forEach(versions -> violations.add("no client wrote " + versions));
    return violations;
  }

  /** Also checks the claims during earlier outages, which later uploads would make true. */
  public List<String> checkSafePositions() {
    List<String> violations = new ArrayList<>();
    claims().filter(safe -> safe.position() > position)
        .forEach(safe -> violations.add(describe(safe) + ", but the restore reached only " + position));
    history.eventsOfType(Event.TargetOutage.class).forEach(outage -> {
      long unshipped = changes().filter(change -> change.is(Outcome.OK) && change.call() > outage.start())
          .mapToLong(change -> change.result().position()).min().orElse(Long.MAX_VALUE);
      claims().filter(safe -> safe.time() < outage.end() && safe.position() >= unshipped)
          .forEach(safe -> violations.add(describe(safe) + ", but the target was down since before " + unshipped));
    });
    return violations;
  }

  public List<String> checkCiphertexts() {
    return protectedCiphertexts().filter(each -> !each.problem().isEmpty())
        .map(each -> "the %s ciphertext from %s does not decrypt: %s".formatted(each.engine(),
            Seconds.format(each.received()), each.problem()))
        .toList();
  }

  /** The scenario itself waits for outages, compaction, pruning and the root key rotation to take effect. */
  public List<String> checkCoverage() {
    Map<String, Boolean> happened = new LinkedHashMap<>();
    happened.put("leader change", history.leaderChanges() > 0);
    happened.put("safe position", claims().findAny().isPresent());
    happened.put("restored write", hasRestored(Workload.REGISTER, Action.PUT));
    happened.put("restored destruction", hasRestored(Workload.DESTROY, Action.DESTROY));
    happened.put("restored tenant erasure", hasRestored(Workload.ERASURE, Action.DESTROY));
    for (String engine : List.of("transit", "cipher")) {
      happened.put(engine + " key rotation",
          protectedCiphertexts().filter(each -> each.engine().equals(engine)).count() > 1);
    }
    return happened.entrySet().stream().filter(each -> !each.getValue()).map(each -> "there was no " + each.getKey())
        .toList();
  }

  public String summary() {
    return "safe up to %d, restored to %d, %d changes kept and %d lost, %d of %d ciphertexts decrypt".formatted(
        claims().mapToLong(Event.Safe::position).max().orElse(0), position, changes().filter(this::isRestored).count(),
        lostChanges().count(),
        history.eventsOfType(Event.Ciphertext.class).filter(each -> each.problem().isEmpty()).count(),
        history.eventsOfType(Event.Ciphertext.class).count());
  }

  private Stream<Operation> changes() {
    return history.operations().filter(operation -> !operation.is(Action.READ));
  }

  private Stream<Operation> lostChanges() {
    return changes().filter(change -> change.result().position() > position);
  }

  private boolean isRestored(Operation change) {
    return change.is(Outcome.OK) && change.result().position() <= position;
  }

  private boolean hasRestored(Workload workload, Action action) {
    return changes().anyMatch(change -> change.is(workload) && change.is(action) && isRestored(change));
  }

  private Set<String> removedKeys(Predicate<Operation> filter) {
    return changes().filter(change -> change.is(Action.DESTROY)).filter(filter).map(Operation::key)
        .collect(Collectors.toSet());
  }

  private Stream<Event.Safe> claims() {
    return history.eventsOfType(Event.Safe.class);
  }

  private Stream<Event.Ciphertext> protectedCiphertexts() {
    long healthyUntil = history.eventsOfType(Event.SiteLost.class).findFirst().orElseThrow().healthyUntil();
    return history.eventsOfType(Event.Ciphertext.class).filter(each -> each.received() <= healthyUntil);
  }

  private static String describe(Event.Safe safe) {
    return safe.node() + " called " + safe.position() + " safe at " + Seconds.format(safe.time());
  }
}
