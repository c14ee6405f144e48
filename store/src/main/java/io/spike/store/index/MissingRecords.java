package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A gap in the audit log: a range of access record numbers that is missing between two log entries from the same node.
 * Each node numbers its access records (of served requests) consecutively. Both ends are inclusive.
 */
record MissingRecords(long first, long last) {

  /** The gap before an entry; empty if there is none. */
  static Optional<MissingRecords> findBefore(AuditEvent.AccessRecorded event, Header header,
      LongFunction<Optional<Entry>> log) {
    long previousLast = header.previousSequence() == 0
        ? 0
        : log.apply(header.previousSequence()).map(Entry::event)
            .filter(AuditEvent.AccessRecorded.class::isInstance).map(AuditEvent.AccessRecorded.class::cast)
            .filter(before -> before.start() == event.start()).map(AuditEvent.AccessRecorded::last).orElse(0L);
    return event.first() > previousLast + 1
        ? Optional.of(new MissingRecords(previousLast + 1, event.first() - 1))
        : Optional.empty();
  }

  /** The gap record for the index, placed after the entry's records. */
  IndexedRecord toGapRecord(Header header, AuditEvent.AccessRecorded event) {
    int ordinal = Math.toIntExact(event.last() - event.first() + 1);
    int count = (int) Math.min(Integer.MAX_VALUE, last - first + 1);
    AccessRecord access = new AccessRecord("", IndexedRecord.GAP,
        "answers " + first + " to " + last + " of " + event.node(),
        "",
        "",
        "", header.logTime(), IndexedRecord.MISSING, 0, count, header.logTime());
    return new IndexedRecord(new IndexedRecord.Position(header.logTime(), header.sequence(), ordinal), header.tenant(),
        event.node(),
        access);
  }
}
