package io.spike.store.log;

import io.spike.store.entry.Header;
import java.nio.ByteBuffer;

/**
 * The purpose of a restore. It replaces the first eight bytes of the backup's random ID, from which every version
 * derives the request ID of the entry that starts the new epoch. It is therefore recorded atomically with the restore at
 * any feature level, and an interrupted restore cannot be continued in the other mode.
 */
public enum RestoreMode {
  /** The cluster is meant to replace the original. In ASCII, "restored". */
  REPLACEMENT(0x726573746f726564L),
  /** The cluster runs beside the original, and must change nothing outside itself. In ASCII, "rehearse". */
  REHEARSAL(0x7265686561727365L);

  private final long tag;

  RestoreMode(long tag) {
    this.tag = tag;
  }

  /** The chunk to propose in place of the one in the backup file. */
  public LogChunk mark(LogChunk chunk) {
    return new LogChunk(ByteBuffer.wrap(chunk.backupId().clone()).putLong(tag).array(), chunk.number(), chunk.rows(),
        chunk.state());
  }

  /** Whether the restore that wrote this entry had this mode. Restores by 0.2.0 and earlier have none. */
  boolean isRecordedIn(Header epochStart) {
    return epochStart.request().high() == tag;
  }
}
