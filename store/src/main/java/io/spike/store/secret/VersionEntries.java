package io.spike.store.secret;

import io.spike.store.entry.Entry;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Finds the log entries that wrote a secret's versions, including old versions that were dropped by its version limit.
 * Stateless.
 */
public final class VersionEntries {

  private static final int STEPS_PER_YIELD = 256;

  private VersionEntries() {}

  /**
   * The entries that wrote these versions, by number; omits numbers that were never assigned.
   *
   * <p>The secret's current state, {@code head}, lists the entries of the versions that the secret still has. For the
   * others, this walks back from the oldest of those.
   *
   * @param log returns the entry at an existing sequence
   */
  public static SortedMap<Long, Long> of(Secret head, Collection<Long> numbers, LongFunction<Entry> log) {
    SortedMap<Long, Long> found = new TreeMap<>();
    head.versions(numbers).forEach(version -> found.put(version.number(), version.sequence()));
    Set<Long> others = new TreeSet<>(numbers);
    others.removeAll(found.keySet());
    found.putAll(ofDroppedVersions(head.versions().getFirst().sequence(), others, log));
    return found;
  }

  /** The same for versions that were dropped by entry {@code startSequence} or earlier. */
  public static SortedMap<Long, Long> ofDroppedVersions(long startSequence, Collection<Long> numbers,
      LongFunction<Entry> log) {
    SortedMap<Long, Long> found = new TreeMap<>();
    TreeSet<Long> remaining = new TreeSet<>(numbers);
    remaining.headSet(1L).clear();
    int steps = 0;
    for (long at = startSequence; at != 0 && !remaining.isEmpty();) {
      if (++steps % STEPS_PER_YIELD == 0) {
        // Virtual threads are not preempted, and a secret may have a million writes.
        Thread.yield();
      }
      Entry entry = log.apply(at);
      if (entry.event() instanceof SecretEvent.VersionAdded) {
        long number = entry.header().version();
        if (remaining.contains(number)) {
          found.put(number, at);
        }
        // Numbers only increase, so any not found by now were never assigned.
        remaining.tailSet(number).clear();
      }
      at = entry.header().previousSequence();
    }
    return found;
  }
}
