package io.spike.store.segment;

import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Decision;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the row changes of one command, and keeps the sizes in {@link StorageState} current. */
final class SegmentChanges {

  private final Rows rows;
  private final ByteBuffer progress;
  private final List<Change> changes = new ArrayList<>();

  SegmentChanges(Rows rows) {
    this.rows = rows;
    this.progress = StorageState.readProgress(rows);
  }

  /** Writes one of {@link SegmentKeys}, or deletes it for null. Each key at most once. */
  void put(byte[] key, byte @Nullable [] value) {
    Family family = SegmentKeys.table(key) == SegmentKeys.TILE ? Family.MERKLE : Family.PAYLOADS;
    count(progress, key, rows.get(family, key), -1);
    count(progress, key, value, 1);
    changes.add(value == null ? Change.delete(family, key) : Change.put(family, key, value));
  }

  /** Adds a row's size to its counter, or subtracts it for a sign of -1. */
  static void count(ByteBuffer progress, byte[] key, byte @Nullable [] value, int sign) {
    StorageState.Counter counter = switch (SegmentKeys.table(key)) {
      case SegmentKeys.SECTIONS -> StorageState.Counter.PENDING_BYTES;
      case SegmentKeys.DATA -> StorageState.Counter.LOCAL_BYTES;
      case SegmentKeys.INFO -> StorageState.Counter.ARCHIVED_BYTES;
      case SegmentKeys.TILE -> StorageState.Counter.TILE_BYTES;
      case SegmentKeys.SUMMARY -> StorageState.Counter.SUMMARY_BYTES;
      default -> null;
    };
    if (counter != null && value != null) {
      long bytes = counter == StorageState.Counter.ARCHIVED_BYTES
          ? SegmentCodec.parse(SegmentInfo.parser(), value).getArchived().getSize()
          : (long) key.length + value.length;
      progress.putLong(counter.offset, progress.getLong(counter.offset) + sign * bytes);
    }
  }

  void add(Change change) {
    changes.add(change);
  }

  /** Leaves the request fingerprint to the deduplication window, if that has it. */
  void removeEntry(Header header) {
    changes.add(Change.delete(Family.ENTRIES, RowKeys.entry(header.sequence())));
    header.payloads().stream().map(PayloadInfo::type)
        .filter(type -> type != PayloadType.REQUEST || !header.isDeduplicated())
        .forEach(type -> changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(header.sequence(), type))));
  }

  void set(StorageState.Counter counter, long value) {
    progress.putLong(counter.offset, value);
  }

  Decision accept(Event event) {
    changes.add(Change.put(Family.PAYLOADS, SegmentKeys.prefix(SegmentKeys.PROGRESS), progress.array()));
    return new Decision.Accepted(event, 0, 0, changes);
  }
}
