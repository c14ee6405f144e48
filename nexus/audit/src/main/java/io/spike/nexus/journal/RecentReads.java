package io.spike.nexus.journal;

import io.spike.store.audit.AccessRecord;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers which reads this node has recorded lately, to tell a repeat from a first read. It holds only hashes, and
 * forgets a read after one to two periods without a repeat, or earlier when it is full. A forgotten read costs one more
 * record. Thread-safe.
 */
final class RecentReads {

  private Set<Long> current = new HashSet<>();
  private Set<Long> previous = new HashSet<>();
  private long currentSince;

  /** @param time now, in nanoseconds since 1970 */
  synchronized boolean contains(long fingerprint, long time) {
    long age = Math.abs(time - currentSince);
    if (age >= AccessRecord.MAX_SPAN_NANOS || current.size() >= RepeatCounter.MAX_COUNTS) {
      previous = age >= 2 * AccessRecord.MAX_SPAN_NANOS ? new HashSet<>() : current;
      current = new HashSet<>();
      currentSince = time;
    }
    return current.contains(fingerprint) || previous.contains(fingerprint);
  }

  /** Call once the read is in the journal. */
  synchronized void add(long fingerprint) {
    current.add(fingerprint);
  }
}
