package io.spike.store.move;

import io.spike.store.log.LogPosition;

/**
 * Identifies the cluster and log position that a tenant export was taken from, so that the importer can verify it.
 *
 * @param logKey the public signing key of the source log, in C2SP format
 * @param checkpoint a Merkle tree head of that log, signed by this key, that covers the export position
 * @param position the position that the export is as of
 * @param time log time at that position, nanoseconds since 1970
 * @param tenant the tenant's name
 * @param fileId 16 random bytes, not copied, the same in all chunks of one file
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ExportSource(String logKey, String checkpoint, LogPosition position, long time, String tenant,
    byte[] fileId) {

  /** Bytes of {@link #fileId}. */
  public static final int FILE_ID_BYTES = 16;
}
