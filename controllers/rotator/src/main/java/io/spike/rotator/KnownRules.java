package io.spike.rotator;

import io.spike.api.Rotation;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules as the controller last saw them. Thread-safe. */
final class KnownRules {
  private final Map<String, String> states = new HashMap<>();
  /** For each secret that a rule writes, the paths of those rules. Each listing removes outdated entries. */
  private final Map<String, Set<String>> rulesBySecret = new HashMap<>();

  synchronized void setAll(List<Rotation> all) {
    states.clear();
    rulesBySecret.clear();
    all.forEach(rotation -> set(rotation.path(), rotation));
  }

  /** @param rotation null if the secret has no rule */
  synchronized void set(String path, @Nullable Rotation rotation) {
    if (rotation == null) {
      states.remove(path);
      return;
    }
    states.put(path, rotation.displayState());
    Stream.concat(Stream.of(path), rotation.rule().derivedKeys().stream().map(key -> key.fullPath(path)))
        .forEach(secret -> rulesBySecret.computeIfAbsent(secret, _ -> new HashSet<>()).add(path));
  }

  /** For a failure that Nexus may not learn of. */
  synchronized void setFailed(String path) {
    states.put(path, Rotation.State.FAILED.wire());
  }

  synchronized List<String> affectedBy(String changedPath) {
    return List.copyOf(rulesBySecret.getOrDefault(changedPath, Set.of()));
  }

  synchronized int count(String state) {
    return Collections.frequency(states.values(), state);
  }
}
