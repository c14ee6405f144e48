package io.spike.store.compaction;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.log.LogStore;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.segment.CompactionStep;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Removes packed temporary entries that were replaced or have expired. Segments have their copies. Needs no tenant's keys.
 *
 * <p>An early removal would undo a token's revocation. So this node also waits out each entry's whole lifetime on its
 * monotonic clock, and a wall clock that jumps ahead removes nothing.
 */
final class TemporaryEntryRemover {

  private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long MAX_INTERVAL_NANOS = Duration.ofHours(1).toNanos();
  /** Keeps a backlog from delaying the size limit. */
  private static final int MAX_RANGES_PER_RUN = 64;

  /** Monotonic times. */
  private record Schedule(long firstSeen, long nextCheck) {}

  private final CompactionContext context;
  private final LogStore log;
  private final NavigableMap<Long, Schedule> byRange = new TreeMap<>();
  private long newestRange;

  TemporaryEntryRemover(CompactionContext context) {
    this.context = context;
    this.log = context.log();
  }

  void run(long wallTime, long monotonicTime) throws Exception {
    for (long range : context.catalog().rangesWithTemporaryEntries(newestRange + 1)) {
      byRange.put(range, new Schedule(monotonicTime, monotonicTime + EntryLifetime.MARGIN_NANOS));
      newestRange = range;
    }
    List<Long> due = byRange.entrySet().stream().filter(each -> monotonicTime - each.getValue().nextCheck >= 0)
        .limit(MAX_RANGES_PER_RUN).map(Map.Entry::getKey).toList();
    for (long range : due) {
      long firstSeen = Objects.requireNonNull(byRange.get(range)).firstSeen;
      OptionalLong wait = removeObsolete(range, Math.max(wallTime, log.state().logTime()), monotonicTime - firstSeen);
      if (wait.isPresent()) {
        byRange.put(range, new Schedule(firstSeen,
            monotonicTime + Math.clamp(wait.getAsLong(), MIN_INTERVAL_NANOS, MAX_INTERVAL_NANOS)));
      } else {
        byRange.remove(range);
      }
    }
  }

  /** Returns how long to wait before the next check; empty if the range has no temporary entry left. */
  private OptionalLong removeObsolete(long range, long now, long observedAge) throws Exception {
    Step step = new Step(context, CompactionStep.REMOVE_TEMPORARY);
    TemporaryEntries listed = context.catalog().temporaryEntries(range).orElse(null);
    if (listed == null) {
      return OptionalLong.empty();
    }
    Set<Long> removed = new LinkedHashSet<>();
    LongStream.Builder waits = LongStream.builder();
    // Nothing announces a replacement, so poll, less often for older entries.
    long pollInterval = observedAge / 4;
    for (Header header : listed.getSequencesList().stream().flatMap(sequence -> header(sequence).stream()).toList()) {
      long age = Math.min(observedAge, now - header.logTime());
      long remaining = EntryLifetime.removableFrom(header, isReplaced(header) && !limitsToken(header))
          - header.logTime() - age;
      if (remaining > 0) {
        waits.add(EntryLifetime.expires(header) ? remaining : Math.min(remaining, pollInterval));
      } else if (removed.contains(header.previousSequence())
          || header(header.previousSequence()).filter(Header::isTemporary).isEmpty()) {
        removed.add(header.sequence());
      } else {
        checkSoon(header.previousSequence());
        waits.add(pollInterval);
      }
    }
    OptionalLong wait = waits.build().min();
    if (!removed.isEmpty() || wait.isEmpty()) {
      removed.forEach(step::addRecord);
      step.range(range, context.catalog().tile(range).orElseThrow().last()).submit();
    }
    return wait;
  }

  private void checkSoon(long sequence) {
    Map.Entry<Long, Schedule> range = byRange.floorEntry(sequence);
    if (range != null) {
      byRange.put(range.getKey(), new Schedule(range.getValue().firstSeen, range.getValue().firstSeen));
    }
  }

  private Optional<Header> header(long sequence) {
    return log.entry(sequence).map(Entry::header);
  }

  /** A renewal or a cutoff can shorten a token's life, which must hold after a restore to its position. */
  private boolean limitsToken(Header header) {
    return EntryLifetime.expires(header) && log.entry(header.sequence())
        .filter(entry -> context.isTokenRecord(entry) || context.isSystemRecord(entry, RecordKind.ID_CUTOFF))
        .isPresent();
  }

  private boolean isReplaced(Header header) {
    return log.metadataHead(header.tenant(), header.stream())
        .filter(head -> MetadataHead.decode(head) == header.sequence()).isEmpty();
  }
}
