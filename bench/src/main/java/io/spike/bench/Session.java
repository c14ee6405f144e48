package io.spike.bench;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** State shared by consecutive benchmarks on one cluster: preloaded secrets and completed setup. Not thread-safe. */
final class Session {

  /** Stretches after which a first warm-up ends in any case. */
  private final int maxRanges;
  private final Map<Integer, Secrets> secrets = new HashMap<>();
  private final Set<String> done = new HashSet<>();

  /** Creates the session of a fresh cluster. */
  Session(int maxRanges) {
    this.maxRanges = maxRanges;
  }

  /** Those with values of that size. */
  Secrets secrets(int valueBytes) {
    return secrets.computeIfAbsent(valueBytes, Secrets::new);
  }

  /** Whether this is the first call for {@code thing}. */
  boolean isFirst(String thing) {
    return done.add(thing);
  }

  /** How many stretches a subject is warmed up for at most: one where the code it runs is warm. */
  int stretches(Subject subject) {
    return subject.code().isEmpty() || isFirst(subject.code()) ? maxRanges : 1;
  }
}
