package io.spike.bench;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What commands share that measure the same cluster one after another: the secrets that are there, and what need not be done again. For one
 * thread.
 */
final class Session {

  /** Stretches after which a first warm-up ends in any case. */
  private final int maxRanges;
  private final Map<Integer, Secrets> secrets = new HashMap<>();
  private final Set<String> done = new HashSet<>();

  /** One of a cluster that nobody has measured yet. */
  Session(int maxRanges) {
    this.maxRanges = maxRanges;
  }

  /** Those with values of that size. */
  Secrets secrets(int valueBytes) {
    return secrets.computeIfAbsent(valueBytes, Secrets::new);
  }

  /** Whether nobody has asked for {@code thing} before. */
  boolean isFirst(String thing) {
    return done.add(thing);
  }

  /** How many stretches a subject is warmed up for at most: one where the code it runs is warm. */
  int stretches(Subject subject) {
    return subject.code().isEmpty() || isFirst(subject.code()) ? maxRanges : 1;
  }
}
