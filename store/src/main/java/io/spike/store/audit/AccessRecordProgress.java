package io.spike.store.audit;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The last access record (audit record of a served request) that the log holds from one node for one tenant, used to
 * reject duplicates. Records are ordered by the node's process start, then by number. Immutable.
 *
 * @param lastSequence sequence of the newest log entry with such records, 0 for none
 * @param processStart the newest process start that has records, 0 for none
 * @param highestNumber the highest record number of that start
 */
public record AccessRecordProgress(long lastSequence, long processStart, long highestNumber) {

  /** Format 1 belongs to {@link DenialStateCodec}, which shares this key space. */
  private static final int FORMAT = 2;

  public static final AccessRecordProgress EMPTY = new AccessRecordProgress(0, 0, 0);

  public static AccessRecordProgress evolve(Header header, AuditEvent.AccessRecorded event) {
    return new AccessRecordProgress(header.sequence(), event.start(), event.last());
  }

  /** Whether the log has this record or has already skipped past it. */
  public boolean covers(long recordStart, long recordNumber) {
    return recordStart < processStart || recordStart == processStart && recordNumber <= highestNumber;
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 * 3).putShort((short) FORMAT).putLong(lastSequence).putLong(processStart)
        .putLong(highestNumber).array();
  }

  /**
   * Decodes the head stored under a node's record stream name; empty if there is none or only denials were written
   * under that name.
   */
  public static AccessRecordProgress decodeOrEmpty(byte @Nullable [] stored) {
    return stored == null || ByteBuffer.wrap(stored).getShort() != FORMAT ? AccessRecordProgress.EMPTY : decode(stored);
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static AccessRecordProgress decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "access record head");
    return new AccessRecordProgress(in.getLong(), in.getLong(), in.getLong());
  }
}
