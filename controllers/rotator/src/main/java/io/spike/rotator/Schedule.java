package io.spike.rotator;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The time at which each path is next due. A path is given to one worker at a time. Thread-safe. */
final class Schedule {

  private record Entry(Instant time, String path) {}

  private final Map<String, Entry> byPath = new HashMap<>();
  private final SortedSet<Entry> byTime = new TreeSet<>(Comparator.comparing(Entry::time).thenComparing(Entry::path));
  private final Set<String> taken = new HashSet<>();

  /** Keeps an earlier time. */
  synchronized void add(String path, Instant time) {
    Entry old = byPath.get(path);
    if (old == null || time.isBefore(old.time)) {
      if (old != null) {
        byTime.remove(old);
      }
      Entry entry = new Entry(time, path);
      byPath.put(path, entry);
      byTime.add(entry);
      notifyAll();
    }
  }

  /** Waits for a path that is due. The caller must {@link #release} it. */
  synchronized String take() throws InterruptedException {
    while (true) {
      Entry next = byTime.stream().filter(entry -> !taken.contains(entry.path)).findFirst().orElse(null);
      long millis = next == null ? Long.MAX_VALUE : Duration.between(Instant.now(), next.time).toMillis() + 1;
      if (next != null && !next.time.isAfter(Instant.now())) {
        byTime.remove(next);
        byPath.remove(next.path);
        taken.add(next.path);
        return next.path;
      }
      wait(Math.max(millis, 1));
    }
  }

  synchronized void release(String path) {
    taken.remove(path);
    notifyAll();
  }
}
