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
 * The paths of all secrets, sorted: the newest in a map, the others in arrays, which take less memory and give a collector
 * nothing to follow. In a map of a million, finding the place of one more would cost as much as all else that its entry does.
 *
 * <p>One thread adds, any thread reads. Arrays of about the same length are merged by a thread of their own, so that there are
 * few.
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

  /** Replaced with this object's lock held, and that never for long: who adds applies the log. */
  private volatile View view = new View(List.of(), new ConcurrentSkipListMap<>());
  /** Guarded by this. */
  private boolean merging;
  /** The adding thread's alone. */
  private int added;

  /** Takes the place of all that is here; none is in {@code runs} twice. */
  void set(PathRun[] runs) {
    List<SortedPaths> sorted = runs.length == 0 ? List.of() : List.of(SortedPaths.of(runs));
    synchronized (this) {
      view = new View(sorted, new ConcurrentSkipListMap<>());
    }
  }

  void clear() {
    set(new PathRun[0]);
  }

  /** More, none of which is here yet; by whoever adds. */
  synchronized void add(PathRun[] runs) {
    if (runs.length > 0) {
      List<SortedPaths> all = new ArrayList<>(view.sorted);
      all.add(SortedPaths.of(runs));
      view = new View(List.copyOf(all), view.recent);
    }
  }

  /** Forgets all that begin with {@code prefix}; by whoever adds. */
  synchronized void remove(String prefix) {
    view.recent.tailMap(prefix, true).keySet().removeIf(path -> path.startsWith(prefix));
    view = new View(view.sorted.stream().map(paths -> paths.without(prefix)).toList(), view.recent);
  }

  /** One more, which is not here yet. */
  void add(SecretPath path) {
    ConcurrentSkipListMap<String, SecretPath> recent = view.recent;
    recent.put(path.full(), path);
    added++;
    if (added == PathRun.MAX) {
      added = 0;
      SecretPath[] paths = recent.values().toArray(SecretPath[]::new);
      settle(recent, SortedPaths.of(new PathRun[]{PathRun.of(paths, paths.length)}));
    }
  }

  /** Has {@code sorted} in the place of {@code recent}, which holds the same, and a new map; unless all was set anew meanwhile. */
  private synchronized void settle(ConcurrentSkipListMap<String, SecretPath> recent, SortedPaths sorted) {
    if (view.recent != recent) {
      return;
    }
    List<SortedPaths> all = new ArrayList<>(view.sorted);
    all.add(sorted);
    view = new View(List.copyOf(all), new ConcurrentSkipListMap<>());
    if (!merging && !neighbours().isEmpty()) {
      try {
        Thread.ofPlatform().daemon().name("path-index").start(this::merge);
        merging = true;
      } catch (OutOfMemoryError e) {
        // The system grants no thread: all is found without one, and the next time may do.
        LOG.warn("names are not merged yet: {}", e.getMessage());
      }
    }
  }

  private void merge() {
    for (List<SortedPaths> two = next(); !two.isEmpty(); two = next()) {
      replace(two, two.getFirst().with(two.getLast()));
    }
  }

  private synchronized List<SortedPaths> next() {
    List<SortedPaths> two = neighbours();
    merging = !two.isEmpty();
    return two;
  }

  /** The last two neighbours of which the first is not twice as long as the second; none when all are. */
  private List<SortedPaths> neighbours() {
    List<SortedPaths> sorted = view.sorted;
    for (int i = sorted.size() - 2; i >= 0; i--) {
      if (sorted.get(i).size() < 2L * sorted.get(i + 1).size()) {
        return sorted.subList(i, i + 2);
      }
    }
    return List.of();
  }

  /** Does nothing when all was set anew meanwhile. */
  private synchronized void replace(List<SortedPaths> two, SortedPaths merged) {
    List<SortedPaths> sorted = new ArrayList<>(view.sorted);
    int at = sorted.indexOf(two.getFirst());
    if (at >= 0) {
      sorted.remove(at);
      sorted.set(at, merged);
      view = new View(List.copyOf(sorted), view.recent);
    }
  }

  /** How many arrays there are. */
  int arrays() {
    return view.sorted.size();
  }

  /** As {@link KnownPaths#find}. */
  List<String> find(String prefix, long upTo) {
    List<String> found = new ArrayList<>();
    search(prefix, prefix, path -> {
      if (path.first() <= upTo) {
        found.add(path.full());
      }
      return false;
    });
    return found;
  }

  /** As {@link KnownPaths#anyMatch}. */
  boolean anyMatch(String prefix, Predicate<String> condition) {
    return search(prefix, prefix, path -> condition.test(path.full()));
  }

  /** As {@link KnownPaths#first}. */
  Optional<String> first(String prefix, String from, long upTo) {
    List<String> found = new ArrayList<>();
    search(prefix, from.compareTo(prefix) < 0 ? prefix : from,
        path -> path.first() <= upTo && found.add(path.full()));
    return found.stream().findFirst();
  }

  /**
   * Asks about each path that begins with {@code prefix}, in their order, until {@code condition} says yes.
   *
   * @param from none before this one
   */
  private boolean search(String prefix, String from, Predicate<SecretPath> condition) {
    View now = view;
    PriorityQueue<Cursor> cursors = new PriorityQueue<>(Comparator.comparing(cursor -> cursor.next.full()));
    now.sorted.forEach(paths -> advance(paths.from(from), cursors));
    advance(now.recent.tailMap(from, true).values().iterator(), cursors);
    for (Cursor first = cursors.poll(); first != null && first.next.full().startsWith(prefix); first = cursors.poll()) {
      if (condition.test(first.next)) {
        return true;
      }
      advance(first.rest, cursors);
    }
    return false;
  }

  /** A place among sorted paths: the next of them, and all after it. */
  private record Cursor(SecretPath next, Iterator<SecretPath> rest) {}

  private static void advance(Iterator<SecretPath> paths, PriorityQueue<Cursor> cursors) {
    if (paths.hasNext()) {
      cursors.add(new Cursor(paths.next(), paths));
    }
  }
}
