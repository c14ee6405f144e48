package io.spike.chaos.check;

import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.Event.WatchClosed;
import io.spike.chaos.history.Event.Watched;
import io.spike.chaos.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that each watch reported every version of every register (a secret that the clients read and write
 * concurrently) once, in log order.
 */
public final class WatchChecker implements Checker {

  @Override
  public List<String> check(History history) {
    List<String> violations = new ArrayList<>();
    history.eventsOfType(WatchClosed.class).forEach(watch -> check(history, watch.prefix(), violations));
    return violations;
  }

  private static void check(History history, String prefix, List<String> violations) {
    Map<String, Long> seen = new HashMap<>();
    long position = 0;
    for (Watched event : history.eventsOfType(Watched.class).filter(event -> event.prefix().equals(prefix)).toList()) {
      long previous = seen.getOrDefault(event.key(), 0L);
      if (event.version() != previous + 1 || event.position() <= position) {
        violations.add("%s followed version %d and position %d".formatted(event, previous, position));
      }
      seen.put(event.key(), event.version());
      position = event.position();
    }
    Map<String, Long> stored = new HashMap<>();
    history.eventsOfType(StoredVersion.class).filter(version -> version.key().startsWith(prefix))
        .forEach(version -> stored.merge(version.key(), version.version(), Math::max));
    if (!seen.equals(stored)) {
      violations.add("the watch on '%s' ended at versions %s, but the store has %s".formatted(prefix, seen, stored));
    }
  }
}
