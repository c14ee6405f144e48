package io.spike.store.segment;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import java.util.stream.Stream;

/** The steps of log compaction. Codes are part of the storage format. */
public enum CompactionStep {
  /** Moves the next range of audit entries into a segment. */
  PACK(1),
  /** Deletes the local copy of a segment that is in the archive. */
  ARCHIVE(2),
  /** Deletes a segment to meet the size limit. */
  TRIM(3),
  /** Deletes data that is past its retention period. */
  EXPIRE(4),
  /** Re-encrypts, repacks or erases a tenant's data. */
  REWRITE(5),
  /** Removes the entries of expired token records. */
  REMOVE_TOKENS(6),
  /** Makes all nodes erase expired data from their files. */
  PURGE(7),
  /** Removes the obsolete temporary entries of one packed range. */
  REMOVE_TEMPORARY(8),
  /** Erases the content of records that were replaced before the history period. Also runs while compaction is off. */
  ERASE_REPLACED(9);

  private final int code;

  CompactionStep(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Whether all nodes then erase what was deleted from their files. */
  boolean erasesFromFiles() {
    return this == PURGE || this == ERASE_REPLACED;
  }

  int minFeatureLevel() {
    return this == REMOVE_TEMPORARY || this == ERASE_REPLACED
        ? FeatureLevel.RECORD_REMOVAL
        : EntryKind.LOG_COMPACTED.minFeatureLevel();
  }

  /** Throws {@link IllegalArgumentException} for an unknown code. */
  public static CompactionStep of(int code) {
    return Stream.of(values()).filter(step -> step.code == code).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("compaction step " + code + " is unknown"));
  }
}
