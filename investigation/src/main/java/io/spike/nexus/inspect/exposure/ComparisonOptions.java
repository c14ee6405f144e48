package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesRequest;
import java.util.List;
import java.util.function.Predicate;

/**
 * Which versions and keys count in a comparison.
 *
 * @param asCurrent a version to treat as the current one; 0 for none
 * @param disregardsMarks accepts the full path of a secret whose non-secret marks do not count, and the root of such a tenant
 * @param countsSettings whether a match on an ordinary setting is like any other
 * @param findsOnlyCurrent whether to search only the versions that other secrets serve, and not all that they keep
 */
record ComparisonOptions(long asCurrent, List<String> ignoredKeys, Predicate<String> disregardsMarks,
    boolean countsSettings, boolean findsOnlyCurrent) {

  static ComparisonOptions of(SecretUsesRequest request) {
    return new ComparisonOptions(request.asCurrent(), request.ignoreKeys(), _ -> request.allKeys(),
        request.allKeys(), request.path().isEmpty());
  }

  static ComparisonOptions ofScan(Predicate<String> disregardsMarks) {
    return new ComparisonOptions(0, List.of(), disregardsMarks, false, true);
  }
}
