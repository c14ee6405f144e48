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
public final class PastSecret {

  private final Secret head;
  private final Map<Long, Version> currentVersions = new HashMap<>();
  private final LongFunction<Entry> log;
  /** The stream's entries up to the sequence, newest first, as far as they were needed. */
  private final List<Entry> loadedEntries = new ArrayList<>();
  /** Versions that a later entry soft-deleted, undeleted or destroyed. */
  private final Set<Long> laterChangedVersions = new HashSet<>();
  /** Numbers of the versions kept at that time; always includes the highest assigned. */
  private final NavigableSet<Long> numbers = new TreeSet<>();
  private long nextSequence;
  private boolean oldestChanged;
  private boolean writeUndone;
  private boolean importUndone;

  private PastSecret(Secret head, LongFunction<Entry> log) {
    this.head = head;
    this.log = log;
    head.versions().forEach(version -> currentVersions.put(version.number(), version));
    numbers.addAll(currentVersions.keySet());
  }

  /**
   * The secret as of {@code sequence}; empty if nothing had been written yet.
   *
   * @param head the current state
   * @param sequence the last entry to include
   * @param log returns the entry at an existing sequence
   */
  public static Optional<PastSecret> of(Secret head, long sequence, LongFunction<Entry> log) {
    if (head.firstSequence() > sequence) {
      return Optional.empty();
    }
    PastSecret past = new PastSecret(head, log);
    past.nextSequence = head.lastSequence();
    while (past.nextSequence > sequence) {
      Entry later = log.apply(past.nextSequence);
      past.undo(later);
      past.nextSequence = later.header().previousSequence();
    }
    return past.nextSequence == 0 ? Optional.empty() : Optional.of(past);
  }

  private void undo(Entry later) {
    switch (eventOf(later)) {
      case SecretEvent.SecretWritten e -> undo(later, e.dropped());
      case SecretEvent.SecretImported e -> {
        undo(later, e.dropped());
        importUndone = true;
      }
      case SecretEvent.SecretDeleted e -> {
        laterChangedVersions.addAll(e.versions());
        oldestChanged = true;
      }
      case SecretEvent.SecretUndeleted e -> {
        laterChangedVersions.addAll(e.versions());
        oldestChanged = true;
      }
      case SecretEvent.ValuesRemoved e -> {
        laterChangedVersions.addAll(e.versions());
        oldestChanged = true;
      }
    }
  }

  private void undo(Entry versionAdded, List<Long> dropped) {
    numbers.remove(versionAdded.header().version());
    numbers.addAll(dropped);
    writeUndone = true;
    oldestChanged |= !dropped.isEmpty();
  }

  private static SecretEvent eventOf(Entry entry) {
    if (entry.event() instanceof SecretEvent event) {
      return event;
    }
    throw new IllegalStateException("entry " + entry.header().sequence() + " has unexpected kind "
        + entry.header().kind() + " for a secret's stream");
  }

  /** The version as a read would have returned it (0 means current). Empty if there was none or it was soft-deleted. */
  public Optional<Version> liveVersion(long number) {
    long resolvedNumber = number == 0 ? current() : number;
    return version(resolvedNumber).filter(Version::live);
  }

  /** The highest version; empty if it was deleted. */
  public Optional<Version> liveNewestVersion() {
    return liveVersion(numbers.last());
  }

  public Secret state() {
    if (laterChangedVersions.isEmpty() && nextSequence == head.lastSequence()) {
      return head;
    }
    List<Version> versions = new ArrayList<>();
    numbers.forEach(number -> version(number).ifPresent(versions::add));
    return new Secret(head.generation(), current(), oldest(), numbers.last(), maxVersions(), head.created(), updated(),
        head.firstSequence(), entry(0).header().sequence(), List.copyOf(versions));
  }

  private Optional<Version> version(long number) {
    if (!numbers.contains(number)) {
      return Optional.empty();
    }
    Optional<Version> now = Optional.ofNullable(currentVersions.get(number));
    if (now.isPresent() && !laterChangedVersions.contains(number)) {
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
      if (addsVersion(entry) && entry.header().version() == number) {
        return Optional.of(new Version(number, entry.header().sequence(), changeTime(entry), deleted, destroyed));
      }
    }
  }

  private static boolean addsVersion(Entry entry) {
    return entry.event() instanceof SecretEvent.VersionAdded;
  }

  /** The time of an entry's change; for an import, the time in the source deployment. */
  private static long changeTime(Entry entry) {
    return entry.event() instanceof SecretEvent.SecretImported e ? e.created() : entry.header().logTime();
  }

  private static boolean touches(Entry entry, long number) {
    return switch (eventOf(entry)) {
      case SecretEvent.VersionAdded _ -> entry.header().version() == number;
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
    if (!writeUndone) {
      return head.maxVersions();
    }
    for (int i = 0;; i++) {
      if (entry(i).event() instanceof SecretEvent.VersionAdded versionAdded) {
        return versionAdded.maxVersions();
      }
    }
  }

  /** As of the newest entry that set it: a delete, an undelete, a destroy, or a write that dropped versions or was the first. */
  private long oldest() {
    if (!oldestChanged) {
      return head.oldest();
    }
    long writtenSince = Long.MAX_VALUE;
    for (int i = 0;; i++) {
      Entry entry = entry(i);
      switch (eventOf(entry)) {
        case SecretEvent.VersionAdded versionAdded -> {
          if (!versionAdded.dropped().isEmpty() || entry.header().previousSequence() == 0) {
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
        return changeTime(entry(i));
      }
    }
  }

  private boolean changedCurrent(int index, long current) {
    return switch (eventOf(entry(index))) {
      case SecretEvent.VersionAdded _ -> true;
      case SecretEvent.SecretUndeleted e -> e.versions().getLast() == current;
      case SecretEvent.SecretDeleted e -> removedHigherLiveVersion(current, e.versions(), index);
      case SecretEvent.ValuesRemoved e -> removedHigherLiveVersion(current, e.versions(), index);
    };
  }

  private boolean removedHigherLiveVersion(long current, List<Long> versions, int index) {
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
    while (loadedEntries.size() <= index) {
      if (nextSequence == 0) {
        throw new IllegalStateException("the stream of entry " + head.firstSequence() + " ends before its first write");
      }
      Entry entry = log.apply(nextSequence);
      loadedEntries.add(entry);
      nextSequence = entry.header().previousSequence();
    }
    return loadedEntries.get(index);
  }
}
