package io.spike.store.secret;

import io.spike.store.entry.Entry;
import io.spike.store.secret.Secret.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * A secret as it was at an earlier log entry, computed by undoing its later entries, starting from its current state
 * (the head).
 *
 * <p>Walks back over the entries after that sequence, then only as far as a query needs, since whatever no later entry
 * touched is unchanged. Reads no values. Not thread-safe; times are nanoseconds since 1970.
 */
public final class SecretPast {

  private final Secret head;
  private final Map<Long, Version> present = new HashMap<>();
  private final LongFunction<Entry> log;
  /** The stream's entries up to the sequence, newest first, as far as they were needed. */
  private final List<Entry> walked = new ArrayList<>();
  /** Versions that a later entry soft-deleted, undeleted or destroyed. */
  private final Set<Long> touched = new HashSet<>();
  /** Numbers of the versions kept at that time; always includes the highest assigned. */
  private final NavigableSet<Long> numbers = new TreeSet<>();
  private long next;
  private boolean oldestMoved;
  private boolean arrivalUndone;
  private boolean importUndone;

  private SecretPast(Secret head, LongFunction<Entry> log) {
    this.head = head;
    this.log = log;
    head.versions().forEach(version -> present.put(version.number(), version));
    numbers.addAll(present.keySet());
  }

  /**
   * The secret as of {@code sequence}; empty if nothing had been written yet.
   *
   * @param head the current state
   * @param sequence the last entry to include
   * @param log returns the entry at an existing sequence
   */
  public static Optional<SecretPast> of(Secret head, long sequence, LongFunction<Entry> log) {
    if (head.named() > sequence) {
      return Optional.empty();
    }
    SecretPast past = new SecretPast(head, log);
    past.next = head.last();
    while (past.next > sequence) {
      Entry later = log.apply(past.next);
      past.undo(later);
      past.next = later.header().previous();
    }
    return past.next == 0 ? Optional.empty() : Optional.of(past);
  }

  private void undo(Entry later) {
    switch (eventOf(later)) {
      case SecretEvent.SecretWritten e -> undo(later, e.dropped());
      case SecretEvent.SecretImported e -> {
        undo(later, e.dropped());
        importUndone = true;
      }
      case SecretEvent.SecretDeleted e -> {
        touched.addAll(e.versions());
        oldestMoved = true;
      }
      case SecretEvent.SecretUndeleted e -> {
        touched.addAll(e.versions());
        oldestMoved = true;
      }
      case SecretEvent.ValuesRemoved e -> {
        touched.addAll(e.versions());
        oldestMoved = true;
      }
    }
  }

  private void undo(Entry arrival, List<Long> dropped) {
    numbers.remove(arrival.header().version());
    numbers.addAll(dropped);
    arrivalUndone = true;
    oldestMoved |= !dropped.isEmpty();
  }

  private static SecretEvent eventOf(Entry entry) {
    if (entry.event() instanceof SecretEvent event) {
      return event;
    }
    throw new IllegalStateException("entry " + entry.header().sequence() + " has unexpected kind "
        + entry.header().kind() + " for a secret's stream");
  }

  /** The version as a read would have returned it (0 means current). Empty if there was none or it was soft-deleted. */
  public Optional<Version> live(long number) {
    long meant = number == 0 ? current() : number;
    return version(meant).filter(Version::live);
  }

  public Secret state() {
    if (touched.isEmpty() && next == head.last()) {
      return head;
    }
    List<Version> versions = new ArrayList<>();
    numbers.forEach(number -> version(number).ifPresent(versions::add));
    return new Secret(head.generation(), current(), oldest(), numbers.last(), maxVersions(), head.created(), updated(),
        head.named(), entry(0).header().sequence(), List.copyOf(versions));
  }

  private Optional<Version> version(long number) {
    if (!numbers.contains(number)) {
      return Optional.empty();
    }
    Optional<Version> now = Optional.ofNullable(present.get(number));
    if (now.isPresent() && !touched.contains(number)) {
      return now;
    }
    long deleted = 0;
    long destroyed = 0;
    boolean known = false;
    for (int i = 0;; i++) {
      Entry entry = entry(i);
      if (!known && entry.event() instanceof SecretEvent.ValuesRemoved && touches(entry, number)) {
        // A destroyed version cannot be deleted or undeleted, so an older entry shows whether it was soft-deleted.
        destroyed = entry.header().logTime();
      } else if (!known && touches(entry, number)) {
        known = true;
        deleted = entry.event() instanceof SecretEvent.SecretDeleted ? entry.header().logTime() : 0;
      }
      if (known && now.isPresent()) {
        return Optional.of(new Version(number, now.get().sequence(), now.get().created(), deleted, destroyed));
      }
      if (isArrival(entry) && entry.header().version() == number) {
        return Optional.of(new Version(number, entry.header().sequence(), arrived(entry), deleted, destroyed));
      }
    }
  }

  private static boolean isArrival(Entry entry) {
    return entry.event() instanceof SecretEvent.VersionArrived;
  }

  /** The time of an entry's change; for an import, the time in the source deployment. */
  private static long arrived(Entry entry) {
    return entry.event() instanceof SecretEvent.SecretImported e ? e.created() : entry.header().logTime();
  }

  private static boolean touches(Entry entry, long number) {
    return switch (eventOf(entry)) {
      case SecretEvent.VersionArrived _ -> entry.header().version() == number;
      case SecretEvent.SecretDeleted e -> Collections.binarySearch(e.versions(), number) >= 0;
      case SecretEvent.SecretUndeleted e -> Collections.binarySearch(e.versions(), number) >= 0;
      case SecretEvent.ValuesRemoved e -> Collections.binarySearch(e.versions(), number) >= 0;
    };
  }

  /** The highest live version; every event maintains this. */
  private long current() {
    for (long number : numbers.descendingSet()) {
      if (version(number).filter(Version::live).isPresent()) {
        return number;
      }
    }
    return 0;
  }

  /** As set by the newest write or import. */
  private int maxVersions() {
    if (!arrivalUndone) {
      return head.maxVersions();
    }
    for (int i = 0;; i++) {
      if (entry(i).event() instanceof SecretEvent.VersionArrived arrival) {
        return arrival.maxVersions();
      }
    }
  }

  /** As of the newest entry that set it: a delete, an undelete, a destroy, or a write that dropped versions or was the first. */
  private long oldest() {
    if (!oldestMoved) {
      return head.oldest();
    }
    long writtenSince = Long.MAX_VALUE;
    for (int i = 0;; i++) {
      Entry entry = entry(i);
      switch (eventOf(entry)) {
        case SecretEvent.VersionArrived arrival -> {
          if (!arrival.dropped().isEmpty() || entry.header().previous() == 0) {
            return numbers.first();
          }
          writtenSince = entry.header().version();
        }
        case SecretEvent.SecretDeleted _,SecretEvent.SecretUndeleted _,SecretEvent.ValuesRemoved _ -> {
          return lowestLive(writtenSince);
        }
      }
    }
  }

  private long lowestLive(long end) {
    for (long number : numbers.headSet(end)) {
      if (version(number).filter(Version::live).isPresent()) {
        return number;
      }
    }
    return 0;
  }

  /** The time of the newest entry that changed the current version. */
  private long updated() {
    // An import's time comes from another clock, so it does not identify the entry that set it.
    if (!importUndone && head.updated() <= entry(0).header().logTime()) {
      return head.updated();
    }
    long current = current();
    for (int i = 0;; i++) {
      if (changedCurrent(i, current)) {
        return arrived(entry(i));
      }
    }
  }

  private boolean changedCurrent(int index, long current) {
    return switch (eventOf(entry(index))) {
      case SecretEvent.VersionArrived _ -> true;
      case SecretEvent.SecretUndeleted e -> e.versions().getLast() == current;
      case SecretEvent.SecretDeleted e -> endedOneAbove(current, e.versions(), index);
      case SecretEvent.ValuesRemoved e -> endedOneAbove(current, e.versions(), index);
    };
  }

  private boolean endedOneAbove(long current, List<Long> versions, int index) {
    return versions.stream().anyMatch(number -> number > current && wasLive(index + 1, number));
  }

  private boolean wasLive(int from, long number) {
    int i = from;
    while (!touches(entry(i), number)) {
      i++;
    }
    return !(entry(i).event() instanceof SecretEvent.SecretDeleted
        || entry(i).event() instanceof SecretEvent.ValuesRemoved);
  }

  private Entry entry(int index) {
    while (walked.size() <= index) {
      if (next == 0) {
        throw new IllegalStateException("the stream of entry " + head.named() + " ends before its first write");
      }
      Entry entry = log.apply(next);
      walked.add(entry);
      next = entry.header().previous();
    }
    return walked.get(index);
  }
}
