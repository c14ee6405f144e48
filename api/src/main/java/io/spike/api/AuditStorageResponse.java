package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the audit log is stored.
 *
 * @param enabled whether compaction is on
 * @param sizeLimit the limit on {@code localBytes}; 0 for none
 * @param archive whether records beyond the limit move to the archive instead of being deleted
 * @param localBytes packed records on each node
 * @param archivedBytes packed records in the archive
 * @param tileBytes the permanent hashes that proofs need, outside the limit
 * @param summaryBytes the summaries of who read what, outside the limit
 * @param packedUpTo the sequence number up to which the log is packed
 * @param sequence the log's newest sequence number
 * @param trimmedUntil the time up to which the size limit has deleted records; null if it has deleted none
 * @param warnings the storage problems that the responding node knows of
 * @param err null on success
 */
@Json
public record AuditStorageResponse(boolean enabled, long sizeLimit, boolean archive, long localBytes,
    long archivedBytes, long tileBytes, long summaryBytes, long packedUpTo, long sequence,
    @OmitEmpty @Nullable Instant trimmedUntil, @OmitEmpty List<String> warnings, @Nullable ErrorCode err) {

  public AuditStorageResponse {
    warnings = List.copyOf(warnings);
  }
}
