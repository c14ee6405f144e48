package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the exposure of some versions depends on.
 *
 * @param paths the secrets whose changes matter, whatever their values are
 * @param versions the entries of the versions whose values matter in any secret
 */
public record ValueDependencies(Set<String> paths, Set<Long> versions) {

  /** Includes the versions that stand in for a removed one, and the secrets whose rules derive its keys. */
  public static ValueDependencies of(ExposedValues values, long entry) {
    SecretLookup secrets = values.comparison.secrets;
    Set<String> paths = new HashSet<>();
    Set<Long> versions = new HashSet<>();
    for (Deque<Long> pending = new ArrayDeque<>(List.of(entry)); !pending.isEmpty();) {
      VersionAt version = secrets.writtenAt(pending.pop());
      paths.add(version.path());
      secrets.derivationsIn(version.path()).forEach(derived -> paths.add(derived.sourcePath()));
      if (versions.add(version.sequence()) && !secrets.hasValue(version)) {
        values.successorOf(version.sequence()).ifPresent(pending::add);
        values.comparison.locator.destinationOf(version).ifPresent(pending::add);
      }
    }
    return new ValueDependencies(Set.copyOf(paths), Set.copyOf(versions));
  }

  public static ValueDependencies union(List<ValueDependencies> all) {
    return new ValueDependencies(
        all.stream().flatMap(each -> each.paths.stream()).collect(Collectors.toUnmodifiableSet()),
        all.stream().flatMap(each -> each.versions.stream()).collect(Collectors.toUnmodifiableSet()));
  }
}
