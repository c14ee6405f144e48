package io.spike.nexus.restore;

import io.spike.store.entry.Header;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The discarded entries of one object, oldest first.
 *
 * @param isExcepted selects the entries whose changes are the mistake to undo
 */
record Timeline(List<Header> entries, LongPredicate isExcepted) {

  /** @param after null if the entry removed this part */
  record PartChange<K, V>(Header entry, K key, @Nullable V after) {}

  int tenant() {
    return entries.getFirst().tenant();
  }

  List<Header> included() {
    return entries.stream().filter(entry -> !isExcepted.test(entry.sequence())).toList();
  }

  /**
   * The last included change of each part, such as a role, that leaves it different from {@code start}. Each entry holds
   * the whole object, so the last one alone would repeat an excepted mistake.
   *
   * @param partsAfter is called once for each entry, in order
   */
  <K, V> List<PartChange<K, V>> changes(Map<K, V> start, Function<Header, Map<K, V>> partsAfter) {
    return changes(start, partsAfter, _ -> true);
  }

  /** Disregards the changes whose result is not relevant. */
  <K, V> List<PartChange<K, V>> changes(Map<K, V> start, Function<Header, Map<K, V>> partsAfter,
      Predicate<@Nullable V> isRelevant) {
    return changesByPart(start, partsAfter).values().stream()
        .flatMap(all -> all.reversed().stream().filter(change -> isRelevant.test(change.after())).limit(1))
        .filter(change -> !Objects.equals(start.get(change.key()), change.after())).toList();
  }

  /** All included changes, oldest first. */
  <K, V> Map<K, List<PartChange<K, V>>> changesByPart(Map<K, V> start, Function<Header, Map<K, V>> partsAfter) {
    Map<K, List<PartChange<K, V>>> changes = new LinkedHashMap<>();
    Map<K, V> before = start;
    for (Header entry : entries) {
      Map<K, V> after = partsAfter.apply(entry);
      Set<K> keys = new LinkedHashSet<>(before.keySet());
      keys.addAll(after.keySet());
      for (K key : keys) {
        if (!isExcepted.test(entry.sequence()) && !Objects.equals(before.get(key), after.get(key))) {
          changes.computeIfAbsent(key, _ -> new ArrayList<>()).add(new PartChange<>(entry, key, after.get(key)));
        }
      }
      before = after;
    }
    return changes;
  }

  static <V> Map<String, V> byKey(List<V> parts, Function<V, String> key) {
    Map<String, V> map = new LinkedHashMap<>();
    parts.forEach(part -> map.put(key.apply(part), part));
    return map;
  }
}
