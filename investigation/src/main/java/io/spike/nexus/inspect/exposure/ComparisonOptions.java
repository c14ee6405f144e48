package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesRequest;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Which versions and keys count in a comparison.
 *
 * @param asCurrent a version to treat as the current one; 0 for none
 * @param disregardsMark whether a non-secret mark does not count; takes the path of its secret or tenant, and the name
 * @param countsSettings whether a match on an ordinary setting is like any other
 * @param findsOnlyCurrent whether to search only the versions that other secrets serve, and not all that they keep
 */
record ComparisonOptions(long asCurrent, List<String> ignoredKeys, BiPredicate<String, String> disregardsMark,
    boolean countsSettings, boolean findsOnlyCurrent) {

  static ComparisonOptions of(SecretUsesRequest request) {
    return new ComparisonOptions(request.asCurrent(), request.ignoreKeys(), (_, _) -> request.allKeys(),
        request.allKeys(), request.path().isEmpty());
  }

  static ComparisonOptions ofScan(BiPredicate<String, String> disregardsMark) {
    return new ComparisonOptions(0, List.of(), disregardsMark, false, true);
  }
}
