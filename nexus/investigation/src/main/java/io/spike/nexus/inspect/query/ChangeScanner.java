package io.spike.nexus.inspect.query;

import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Subject;
import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.history.LoggedEntry;
import io.spike.store.history.Segment;
import io.spike.store.segment.Tile;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a diff in order: those in the log, and the changes of secret IDs that compaction has left only in
 * segments. It opens only segments that may have those. For one page; not thread-safe.
 */
final class ChangeScanner {

  /** Entries examined per page. */
  private static final int MAX_SCANNED = 20_000;

  private final EventStore store;
  private final Set<Integer> tenants;
  private final long last;
  private long next;
  private int scanned;
  private long segmentEnd;
  private NavigableMap<Long, LoggedEntry> packed = Collections.emptyNavigableMap();
  private @Nullable String archiveFailure;

  /** @param tenants those whose secret IDs to look for in segments */
  ChangeScanner(EventStore store, Set<Integer> tenants, long first, long last) {
    this.store = store;
    this.tenants = tenants;
    this.next = first;
    this.last = last;
  }

  /** The next entry that {@code isSelected} accepts; empty at the end of the range or of the page. */
  Optional<LoggedEntry> next(Predicate<Entry> isSelected) {
    while (next <= last && scanned++ < MAX_SCANNED) {
      Entry entry = store.log().entryAtOrAfter(next);
      long sequence = entry.header().sequence();
      if (sequence == next) {
        if (!isSelected.test(entry)) {
          next++;
          continue;
        }
        LoggedEntry logged = store.auditLog().load(entry);
        // Otherwise compaction has just taken it, and the next round finds its copy.
        if (store.log().entryBytes(sequence).isPresent()) {
          next++;
          return Optional.of(logged);
        }
      } else if (tenants.isEmpty() || archiveFailure != null) {
        next = sequence;
      } else {
        Optional<LoggedEntry> found = nextPacked(Math.min(sequence, last + 1))
            .filter(each -> isSelected.test(each.entry()));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** Advances to the next metadata record before {@code end}, but not beyond one segment. */
  private Optional<LoggedEntry> nextPacked(long end) {
    if (next > segmentEnd) {
      Tile tile = store.log().segments().tile(next).orElseThrow();
      segmentEnd = tile.last();
      packed = store.auditLog().openSegment(tile.first()).map(this::readIfRelevant)
          .orElse(Collections.emptyNavigableMap());
      scanned += packed.size();
    }
    Optional<LoggedEntry> found = packed.tailMap(next, true).values().stream()
        .takeWhile(each -> each.header().sequence() < end)
        .filter(each -> each.header().kind().subject() == Subject.NOTE && tenants.contains(each.header().tenant()))
        .findFirst();
    next = found.map(each -> each.header().sequence() + 1).orElse(Math.min(end, segmentEnd + 1));
    return found;
  }

  private NavigableMap<Long, LoggedEntry> readIfRelevant(Segment segment) {
    try {
      if (segment.mayHaveChangesOf(tenants)) {
        return segment.entries();
      }
    } catch (ArchiveUnavailableException e) {
      archiveFailure = e.getMessage();
    }
    return Collections.emptyNavigableMap();
  }

  /** Where the next page begins; 0 if there is none. */
  long cursor() {
    return next > last ? 0 : next;
  }

  /** Why archived segments were left out; empty if none were. */
  Optional<String> archiveFailure() {
    return Optional.ofNullable(archiveFailure);
  }
}
