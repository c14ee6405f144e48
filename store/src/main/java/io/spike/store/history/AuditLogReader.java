package io.spike.store.history;

import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proto.BlockItem;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.Section;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.TiledNodes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Reads entries wherever they are, while compaction may move them. Methods may throw {@link
 * ArchiveUnavailableException}. For one request on one thread.
 */
public final class AuditLogReader {

  private static final int CACHED_SEGMENTS = 3;

  private final AuditLog source;
  private final LogStore log;
  private final Deque<Segment> recent = new ArrayDeque<>();

  AuditLogReader(AuditLog source) {
    this.source = source;
    this.log = source.log;
  }

  /** Empty if it was removed, or is beyond the end of the log. */
  public Optional<LoggedEntry> entry(long sequence) {
    // Checked again, because packing may have taken the payloads in between.
    return log.entry(sequence).map(source::load).filter(_ -> log.entryBytes(sequence).isPresent())
        .or(() -> segment(sequence).map(segment -> segment.entries().get(sequence)));
  }

  /** The first entry from {@code from} to {@code to} that was not removed. */
  public Optional<LoggedEntry> next(long from, long to) {
    long end = Math.min(to, log.state().sequence());
    for (long at = from; at <= end;) {
      Optional<LoggedEntry> found = entry(at);
      if (found.isPresent()) {
        return found;
      }
      long nextInLog = log.entryAtOrAfter(at).header().sequence();
      at = Math.min(nextInLog, log.segments().findSegment(at + 1, segment -> !segment.getExpired())
          .map(SegmentInfo::getFirst).orElse(Long.MAX_VALUE));
    }
    return Optional.empty();
  }

  /** As {@link LogStore#sequenceAt}, but exact among packed entries too, unless they are removed or unreachable. */
  public long sequenceAt(long instant, long maxSequence) {
    long found = log.sequenceAt(instant, maxSequence);
    try {
      while (found < maxSequence && entry(found + 1).filter(next -> next.header().logTime() <= instant).isPresent()) {
        found++;
      }
    } catch (ArchiveUnavailableException _) {
      // The query that this bounds reports the outage.
    }
    return found;
  }

  /** An entry's log time. If it is removed or unreachable, a lower bound: the time of the last entry known before it. */
  public long timeOf(long sequence) {
    try {
      return log.entry(sequence).or(() -> entry(sequence).map(LoggedEntry::entry))
          .map(found -> found.header().logTime())
          .orElseGet(() -> timeBefore(sequence));
    } catch (ArchiveUnavailableException _) {
      return timeBefore(sequence);
    }
  }

  private long timeBefore(long sequence) {
    long first = log.segments().tile(sequence).orElseThrow().first();
    List<StoredEntry> earlier = log.readEntries(first, sequence, Integer.MAX_VALUE);
    return earlier.isEmpty() ? log.latestTimeOf(first - 1) : earlier.getLast().header().logTime();
  }

  /** The log's tree. Its methods throw {@link EntriesRemovedException} for a hash that went with its entries. */
  public MerkleTree tree() {
    TiledNodes stored = new TiledNodes(log.segments().rows());
    return new MerkleTree((level, index) -> {
      byte[] hash = stored.get(level, index);
      return hash != null || ((index + 1) << level) > log.storage().packedUpTo() ? hash : hashEntries(level, index);
    });
  }

  private byte[] hashEntries(int level, long index) {
    return level > 0
        ? TreeHash.node(hashEntries(level - 1, 2 * index), hashEntries(level - 1, 2 * index + 1))
        : TreeHash.leaf(entry(index + 1).orElseThrow(() -> new EntriesRemovedException(
            "entry " + (index + 1) + " was removed by audit retention or the size limit")).bytes());
  }

  /** How many of a tenant's records never reached the log directly before those of this entry. */
  public long missingBefore(LoggedEntry logged, int tenant) throws DecryptionException {
    if (!(logged.entry().event() instanceof AuditEvent.AccessRecorded event)) {
      return logged.section(tenant).map(Section::missing).orElse(0L);
    }
    if (log.entryBytes(logged.header().sequence()).isEmpty()) {
      return logged.item(BlockId.ofRecords(tenant)).map(BlockItem::getMissing).orElse(0L);
    }
    long previous = logged.header().previousSequence();
    if (previous == 0) {
      return event.first() - 1;
    }
    AccessRecordProgress before = log.entry(previous).map(source::load).flatMap(entry -> entry.progress(tenant))
        .orElseGet(() -> AccessRecordProgress
            .decodeOrEmpty(log.segments().row(SegmentKeys.lastPacked(tenant, event.node())).orElse(null)));
    return Math.max(0, event.first() - 1 - (before.processStart() == event.start() ? before.highestNumber() : 0));
  }

  private Optional<Segment> segment(long sequence) {
    for (Segment segment : recent) {
      if (segment.info().getFirst() <= sequence && sequence <= segment.info().getLast()) {
        return Optional.of(segment);
      }
    }
    Optional<Segment> found = log.segments().tile(sequence).flatMap(tile -> log.segments().segment(tile.first()))
        .map(source::open);
    found.ifPresent(recent::addFirst);
    if (recent.size() > CACHED_SEGMENTS) {
      recent.removeLast();
    }
    return found;
  }
}
