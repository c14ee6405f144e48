package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Changes how the audit log is stored. At least one field is required.
 *
 * @param sizeLimit bytes of packed audit records that each node keeps: at least 65536, or 0 for no limit; null leaves it
 *     unchanged
 * @param archive whether records beyond the limit move to the archive instead of being deleted; null leaves it unchanged
 */
@Json
public record AuditStorageRequest(@OmitEmpty @Nullable Long sizeLimit, @OmitEmpty @Nullable Boolean archive) {

  private static final long MIN_SIZE_LIMIT = 64 * 1024;

  /** Why a size limit is invalid, as a clause; null if it is valid. */
  public static @Nullable String sizeLimitError(long bytes) {
    return bytes == 0 || bytes >= MIN_SIZE_LIMIT ? null : "the size limit must be at least 64KiB, or 0 for no limit";
  }
}
