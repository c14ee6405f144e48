package io.spike.sync;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds changed secrets by comparing each search (a periodic listing) of a tenant's SPIKE secrets with the previous
 * one. Not thread-safe.
 */
final class SearchHistory {

  private Map<String, Revision> previous = Map.of();

  /** Records a search, and returns the Secrets for which a possible source has appeared, changed or disappeared. */
  Set<SecretRef> update(Map<String, Revision> found, NamespaceBindings bindings) {
    Set<SecretRef> changed = new HashSet<>();
    Stream.concat(previous.values().stream(), found.values().stream())
        .filter(revision -> !revision.equals(previous.get(revision.path())) || !found.containsKey(revision.path()))
        .forEach(revision -> changed.addAll(bindings.targets(revision.path())));
    previous = found;
    return changed;
  }
}
