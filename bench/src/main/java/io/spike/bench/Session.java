package io.spike.bench;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** State shared by consecutive benchmarks on one cluster: preloaded secrets and completed setup. Not thread-safe. */
final class Session {

  /** Maximum periods of a first warm-up. */
  private final int maxWarmUpPeriods;
  private final Map<Integer, BenchmarkSecrets> secrets = new HashMap<>();
  private final Set<String> seenKeys = new HashSet<>();

  Session(int maxWarmUpPeriods) {
    this.maxWarmUpPeriods = maxWarmUpPeriods;
  }

  /** The secrets with this value size. */
  BenchmarkSecrets secrets(int valueBytes) {
    return secrets.computeIfAbsent(valueBytes, BenchmarkSecrets::new);
  }

  /** Whether this is the first call for {@code key}. */
  boolean markFirstUse(String key) {
    return seenKeys.add(key);
  }

  /** The maximum warm-up periods for a system under test; one if its code is already warm. */
  int warmUpPeriods(SystemUnderTest subject) {
    return subject.warmUpKey().isEmpty() || markFirstUse(subject.warmUpKey()) ? maxWarmUpPeriods : 1;
  }
}
