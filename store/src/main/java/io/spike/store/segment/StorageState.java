package io.spike.store.segment;

import io.spike.store.audit.StorageSettings;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import java.nio.ByteBuffer;

/** The settings and progress of log compaction, the same on all nodes. Immutable. */
public final class StorageState {

  /** The fields of the progress row, each a u64 at this offset. */
  enum Counter {
    REVISION(0), PACKED_UP_TO(8), TRIMMED_UP_TO(16), TRIMMED_TIME(24), TOKENS_REMOVED_UP_TO(32), PURGE_DUE(
        40), PENDING_BYTES(48), LOCAL_BYTES(56), ARCHIVED_BYTES(64), TILE_BYTES(72), SUMMARY_BYTES(80);

    final int offset;

    Counter(int offset) {
      this.offset = offset;
    }
  }

  static final int ROW_BYTES = 88;

  private final StorageSettings settings;
  private final ByteBuffer progress;

  StorageState(Rows rows) {
    settings = StorageSettings.of((subject, stream) -> rows.get(Family.HEADS, RowKeys.head(0, subject, stream)));
    progress = readProgress(rows);
  }

  static ByteBuffer readProgress(Rows rows) {
    byte[] row = rows.get(Family.PAYLOADS, SegmentKeys.prefix(SegmentKeys.PROGRESS));
    return ByteBuffer.wrap(row == null ? new byte[ROW_BYTES] : row.clone());
  }

  public boolean enabled() {
    return settings.enabled();
  }

  /** The limit on {@link #localBytes}; 0 for none. */
  public long sizeLimit() {
    return isLimitChosen() ? settings.sizeLimit() : 0;
  }

  /** Whether the cluster was given a size limit, or was set to keep every record. */
  public boolean isLimitChosen() {
    return enabled() && settings.sizeLimit() != StorageSettings.LIMIT_NOT_CHOSEN;
  }

  public boolean archives() {
    return settings.archives();
  }

  public boolean isOverLimit() {
    return sizeLimit() > 0 && localBytes() > sizeLimit();
  }

  /** Whether expired data was deleted that the nodes have not been told to erase from their files. */
  public boolean isPurgeDue() {
    return progress.getLong(Counter.PURGE_DUE.offset) != 0;
  }

  /** The sequence of the newest compaction step. */
  public long revision() {
    return progress.getLong(Counter.REVISION.offset);
  }

  /** The end of the newest packed range. */
  public long packedUpTo() {
    return progress.getLong(Counter.PACKED_UP_TO.offset);
  }

  /** The end of the newest segment that the size limit deleted. */
  public long trimmedUpTo() {
    return progress.getLong(Counter.TRIMMED_UP_TO.offset);
  }

  /** The time after which the size limit has deleted no record, in nanoseconds since 1970. */
  public long trimmedTime() {
    return progress.getLong(Counter.TRIMMED_TIME.offset);
  }

  /** The sequence up to which the log has no token records. */
  public long tokensRemovedUpTo() {
    return progress.getLong(Counter.TOKENS_REMOVED_UP_TO.offset);
  }

  /** Sections that are not packed yet. */
  public long pendingBytes() {
    return progress.getLong(Counter.PENDING_BYTES.offset);
  }

  /** Segments on each node. */
  public long localBytes() {
    return progress.getLong(Counter.LOCAL_BYTES.offset);
  }

  /** Segments in the archive. */
  public long archivedBytes() {
    return progress.getLong(Counter.ARCHIVED_BYTES.offset);
  }

  /** The permanent hashes of packed ranges. */
  public long tileBytes() {
    return progress.getLong(Counter.TILE_BYTES.offset);
  }

  /** The summaries of all tenants. */
  public long summaryBytes() {
    return progress.getLong(Counter.SUMMARY_BYTES.offset);
  }
}
