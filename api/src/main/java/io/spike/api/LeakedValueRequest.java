package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A value or file that has leaked.
 *
 * @param value UTF-8 text of at most 1 MiB; it is never stored
 * @param tenant the only tenant to search; empty for all, or for the caller's own
 * @param since when it leaked; earlier uses of its tokens and secret IDs are not followed
 * @param reason recorded in the log, so it must not quote the value
 * @param dryRun store no incident
 * @param after {@code next} of the previous response to the same request
 */
@Json(strict = "the request")
@SuppressWarnings("ArrayRecordComponent") // never compared, and must not be printed
public record LeakedValueRequest(byte[] value, @OmitEmpty String tenant, @OmitEmpty @Nullable Instant since,
    @OmitEmpty String reason, @OmitEmpty boolean dryRun, @OmitEmpty String after) {

  public LeakedValueRequest after(String next) {
    return new LeakedValueRequest(value, tenant, since, reason, dryRun, next);
  }
}
