package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueTable;
import io.spike.nexus.inspect.value.VersionValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tests whether some changed secrets may serve values of given versions, without the index of all values. It errs toward
 * yes, and compares only what the caller's scan would, so that its duration confirms no guess. Not thread-safe.
 */
public final class ChangedValues {
  private final ValueComparison comparison;
  private final List<VersionAt> served;
  private final ValueTable table = new ValueTable(Runtime.getRuntime().maxMemory() / 32);
  private final List<Integer> unindexed = new ArrayList<>();
  private final Map<Long, Boolean> results = new HashMap<>();

  /** @param paths the full paths of the changed secrets */
  public ChangedValues(ExposedValues values, Collection<String> paths) {
    comparison = values.comparison;
    SecretLookup secrets = comparison.secrets;
    served = paths.stream()
        .flatMap(path -> secrets.find(path).stream()
            .flatMap(secret -> secret.versions().stream()
                .map(each -> new VersionAt(path, secret, each.number(), each.sequence()))))
        .filter(secrets::isServed).toList();
    for (int id = 0; id < served.size(); id++) {
      Optional<VersionValues> version = comparison.comparer.valuesOf(served.get(id).sequence());
      if (version.isPresent() && !table.add(id, new ValueTable.Postings(version.get()))) {
        unindexed.add(id);
      }
    }
    table.sort();
  }

  /** @param entry the one that wrote the version */
  public boolean mayServeValueOf(long entry) {
    return !served.isEmpty() && results.computeIfAbsent(entry, this::search);
  }

  private boolean search(long entry) {
    ValueMatch.Side known = comparison.comparer.valuesOf(entry).map(values -> new ValueMatch.Side(values, Set.of()))
        .orElse(null);
    if (known == null) {
      return false;
    }
    Set<Integer> candidates = new HashSet<>(unindexed);
    table.probesOf(known, true)
        .forEach(probe -> Arrays.stream(table.find(probe, ValueTable.Filter.CREDENTIALS)).forEach(candidates::add));
    if (candidates.isEmpty()) {
      return false;
    }
    VersionAt source = comparison.secrets.writtenAt(entry);
    return candidates.stream().map(served::get)
        .filter(holder -> comparison.rules.mayCompare(source, holder, () -> comparison.locator.readsOf(source)))
        .flatMap(holder -> comparison.comparer.compareCandidate(source, known, holder).stream())
        .anyMatch(match -> !match.isComplete() || !match.keys(false).isEmpty());
  }
}
