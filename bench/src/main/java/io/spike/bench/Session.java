package io.spike.bench;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** State shared by consecutive benchmarks on one cluster: preloaded secrets and completed setup. Not thread-safe. */
final class Session {

  /** Maximum periods of a first warm-up. */
  private final int maxPeriods;
  private final Map<Integer, Secrets> secrets = new HashMap<>();
  private final Set<String> done = new HashSet<>();

  Session(int maxPeriods) {
    this.maxPeriods = maxPeriods;
  }

  /** The secrets with this value size. */
  Secrets secrets(int valueBytes) {
    return secrets.computeIfAbsent(valueBytes, Secrets::new);
  }

  /** Whether this is the first call for {@code key}. */
  boolean isFirst(String key) {
    return done.add(key);
  }

  /** The maximum warm-up periods for a subject; one if its code is already warm. */
  int warmUpPeriods(Subject subject) {
    return subject.code().isEmpty() || isFirst(subject.code()) ? maxPeriods : 1;
  }
}
