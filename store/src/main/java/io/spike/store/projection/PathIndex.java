package io.spike.store.projection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sorted paths of all secrets. The newest are in a map and the rest in arrays, which use less memory and need no
 * tracing by the garbage collector. Inserting into a map of a million paths would cost as much as the rest of applying
 * the entry.
 *
 * <p>One thread adds single paths and removes; any thread may add arrays and read. A background thread merges arrays of
 * similar length, to keep their number small.
 */
final class PathIndex {

  private static final Logger LOG = LoggerFactory.getLogger(PathIndex.class);

  /**
   * What readers see.
   *
   * @param sorted the oldest first, each at least twice as long as the next once all are merged
   * @param recent by path; still grows
   */
  private record View(List<SortedPaths> sorted, ConcurrentSkipListMap<String, SecretPath> recent) {}

  /** Replaced under this object's lock, which is held only briefly because the adding thread applies the log. */
  private volatile View view = new View(List.of(), new ConcurrentSkipListMap<>());
  /** Guarded by this. */
  private boolean merging;
  /** Used only by the adding thread. */
  private int recentCount;

  synchronized void clear() {
    view = new View(List.of(), new ConcurrentSkipListMap<>());
  }

  /** Adds paths that are not present yet. */
  synchronized void add(SortedPaths sorted) {
    append(sorted, view.recent);
  }

  /** Removes all paths that begin with {@code prefix}. Adding thread only. */
  synchronized void remove(String prefix) {
    view.recent.tailMap(prefix, true).keySet().removeIf(path -> path.startsWith(prefix));
    view = new View(view.sorted.stream().map(paths -> paths.without(prefix)).toList(), view.recent);
  }

  /** Adds a path that is not present yet. */
  void add(SecretPath path) {
    ConcurrentSkipListMap<String, SecretPath> recent = view.recent;
    recent.put(path.fullPath(), path);
    recentCount++;
    if (recentCount == PathRun.MAX_PATHS) {
      recentCount = 0;
      SecretPath[] paths = recent.values().toArray(SecretPath[]::new);
      flushRecent(recent, SortedPaths.of(new PathRun[]{PathRun.of(paths, paths.length)}));
    }
  }

  /**
   * Replaces {@code recent} with its equivalent {@code sorted} and a new map, unless the contents were replaced
   * meanwhile.
   */
  private synchronized void flushRecent(ConcurrentSkipListMap<String, SecretPath> recent, SortedPaths sorted) {
    if (view.recent == recent) {
      append(sorted, new ConcurrentSkipListMap<>());
    }
  }

  private synchronized void append(SortedPaths sorted, ConcurrentSkipListMap<String, SecretPath> recent) {
    List<SortedPaths> all = new ArrayList<>(view.sorted);
    all.add(sorted);
    view = new View(List.copyOf(all), recent);
    if (!merging && !findMergeablePair().isEmpty()) {
      try {
        Thread.ofPlatform().daemon().name("path-index").start(this::merge);
        merging = true;
      } catch (OutOfMemoryError e) {
        // No thread is available. Lookups work without merging, and the next attempt may succeed.
        LOG.warn("cannot merge the path index yet: {}", e.getMessage());
      }
    }
  }

  private void merge() {
    for (List<SortedPaths> pair = nextPairToMerge(); !pair.isEmpty(); pair = nextPairToMerge()) {
      replace(pair, pair.getFirst().mergeWith(pair.getLast()));
    }
  }

  private synchronized List<SortedPaths> nextPairToMerge() {
    List<SortedPaths> pair = findMergeablePair();
    merging = !pair.isEmpty();
    return pair;
  }

  /**
   * The last two adjacent arrays of which the first is less than twice as long as the second; empty if there are none.
   */
  private List<SortedPaths> findMergeablePair() {
    List<SortedPaths> sorted = view.sorted;
    for (int i = sorted.size() - 2; i >= 0; i--) {
      if (sorted.get(i).size() < 2L * sorted.get(i + 1).size()) {
        return sorted.subList(i, i + 2);
      }
    }
    return List.of();
  }

  /** Does nothing if the contents were replaced meanwhile. */
  private synchronized void replace(List<SortedPaths> pair, SortedPaths merged) {
    List<SortedPaths> sorted = new ArrayList<>(view.sorted);
    int at = sorted.indexOf(pair.getFirst());
    if (at >= 0) {
      sorted.remove(at);
      sorted.set(at, merged);
      view = new View(List.copyOf(sorted), view.recent);
    }
  }

  int arrayCount() {
    return view.sorted.size();
  }

  List<String> find(String prefix, long upTo) {
    List<String> found = new ArrayList<>();
    search(prefix, prefix, path -> {
      if (path.firstSequence() <= upTo) {
        found.add(path.fullPath());
      }
      return false;
    });
    return found;
  }

  long count(String from, String end) {
    View now = view;
    return now.recent.subMap(from, end).size()
        + now.sorted.stream().mapToLong(paths -> paths.lowerBound(end) - paths.lowerBound(from)).sum();
  }

  boolean anyMatch(String prefix, Predicate<String> condition) {
    return search(prefix, prefix, path -> condition.test(path.fullPath()));
  }

  Optional<String> first(String prefix, String from, long upTo) {
    return first(prefix, from, upTo, 1).stream().findFirst();
  }

  List<String> first(String prefix, String from, long upTo, int max) {
    List<String> found = new ArrayList<>();
    search(prefix, from.compareTo(prefix) < 0 ? prefix : from,
        path -> path.firstSequence() <= upTo && found.add(path.fullPath()) && found.size() >= max);
    return found;
  }

  /**
   * Tests the paths that begin with {@code prefix} in order, until {@code condition} holds.
   *
   * @param from lower bound, inclusive
   */
  private boolean search(String prefix, String from, Predicate<SecretPath> condition) {
    View now = view;
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(
        Comparator.comparing(cursor -> cursor.path.fullPath()));
    now.sorted.forEach(paths -> advance(paths.from(from), cursors));
    advance(now.recent.tailMap(from, true).values().iterator(), cursors);
    for (Cursor first = cursors.poll(); first != null
        && first.path.fullPath().startsWith(prefix); first = cursors.poll()) {
      if (condition.test(first.path)) {
        return true;
      }
      advance(first.rest, cursors);
    }
    return false;
  }

  /** A position in sorted paths: the next path and all after it. */
  private record Cursor(SecretPath path, Iterator<SecretPath> rest) {}

  private static void advance(Iterator<SecretPath> paths, PriorityQueue<Cursor> cursors) {
    if (paths.hasNext()) {
      cursors.add(new Cursor(paths.next(), paths));
    }
  }
}
