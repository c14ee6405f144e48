package io.spike.store.index;

import io.spike.store.proto.SegmentInfo;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges the records of the index with those of segments, newest first. Segments overlap in time, so each is read when
 * the scan reaches its newest record. For one page of one query.
 */
final class MergedScan {

  /** After this, a page reads no further segment. */
  private static final long MAX_NANOS = 1_000_000_000;

  private final SegmentRecords segments;
  private final AuditFilter filter;
  private final Comparator<IndexedRecord.Position> order;
  private final IndexedRecord.@Nullable Position after;
  private final long packedUpTo;
  private final int limit;
  private final PriorityQueue<SegmentInfo> unread;
  private final PriorityQueue<IndexedRecord> pending;
  private long readNanos;
  private long examined;

  MergedScan(SegmentRecords segments, AuditFilter filter, boolean byPosition, IndexedRecord.@Nullable Position after,
      long packedUpTo, int limit) {
    this.segments = segments;
    this.filter = filter;
    this.order = byPosition
        ? Comparator.comparing(IndexedRecord.Position::withoutTime, IndexedRecord.Position.NEWEST_FIRST)
        : IndexedRecord.Position.NEWEST_FIRST;
    this.after = after;
    this.packedUpTo = packedUpTo;
    this.limit = limit;
    this.unread = new PriorityQueue<>(Comparator.comparing(MergedScan::start, order));
    this.pending = new PriorityQueue<>(Comparator.comparing(IndexedRecord::position, order));
    for (SegmentInfo segment : segments.candidates(filter, packedUpTo)) {
      if (followsCursor(new IndexedRecord.Position(segment.getMinTime(), segment.getFirst(), 0))) {
        unread.add(segment);
      }
    }
  }

  long packedUpTo() {
    return packedUpTo;
  }

  /**
   * Visits all records up to {@code end}, or all that are left for null.
   *
   * @param indexed the index's records up to there
   * @return the cursor at which the visitor or the page's limits stopped the scan; null if it reached {@code end}
   */
  IndexedRecord.@Nullable Position advance(List<IndexedRecord> indexed, IndexedRecord.@Nullable Position end,
      Predicate<IndexedRecord> visitor) {
    pending.addAll(indexed);
    while (true) {
      SegmentInfo segment = unread.peek();
      IndexedRecord record = pending.peek();
      if (segment != null && isUpTo(start(segment), end)
          && (record == null || isUpTo(start(segment), record.position()))) {
        if ((examined >= limit || readNanos > MAX_NANOS) && followsCursor(start(segment))) {
          return start(segment);
        }
        read(unread.remove());
      } else if (record == null || !isUpTo(record.position(), end)) {
        return null;
      } else if (!visitor.test(pending.remove())) {
        return record.position();
      }
    }
  }

  private void read(SegmentInfo segment) {
    long began = System.nanoTime();
    examined += segments.read(segment, filter, record -> {
      if (followsCursor(record.position())) {
        pending.add(record);
      }
    });
    readNanos += System.nanoTime() - began;
  }

  /** A position that precedes all records of the segment. */
  private static IndexedRecord.Position start(SegmentInfo segment) {
    return new IndexedRecord.Position(segment.getMaxTime(), segment.getLast(), Integer.MAX_VALUE);
  }

  private boolean followsCursor(IndexedRecord.Position position) {
    return after == null || order.compare(after, position) < 0;
  }

  private boolean isUpTo(IndexedRecord.Position position, IndexedRecord.@Nullable Position end) {
    return end == null || order.compare(position, end) <= 0;
  }
}
