package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesRequest;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Which versions and keys count in a comparison.
 *
 * @param asCurrent a version to treat as the current one; 0 for none
 * @param disregardsMark whether a non-secret mark does not count; takes the path of its secret or tenant, and the name
 * @param countsSettings whether a match on an ordinary setting is like any other
 * @param isAboutOneSecret whether all searches start from one secret; they then cover all versions that other secrets
 *     keep, and not only those that they serve
 * @param listsCopiesIn the full paths at which to look for copies; it must also accept {@code tenants/NAME/} to look in
 *     that tenant
 */
record ComparisonOptions(long asCurrent, List<String> ignoredKeys, BiPredicate<String, String> disregardsMark,
    boolean countsSettings, boolean isAboutOneSecret, Predicate<String> listsCopiesIn) {

  static ComparisonOptions of(SecretUsesRequest request) {
    return new ComparisonOptions(request.asCurrent(), request.ignoreKeys(), (_, _) -> request.allKeys(),
        request.allKeys(), !request.path().isEmpty(), request::reaches);
  }

  static ComparisonOptions ofScan(BiPredicate<String, String> disregardsMark, Predicate<String> listsCopiesIn) {
    return new ComparisonOptions(0, List.of(), disregardsMark, false, false, listsCopiesIn);
  }
}
