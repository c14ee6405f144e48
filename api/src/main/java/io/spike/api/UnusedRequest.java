package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/unused}, which returns an {@link UnusedAnswer}.
 *
 * @param since lists what has not been used since this time; null for what was never used
 * @param after {@code next} of the previous page
 */
@Json
@OmitEmpty
public record UnusedRequest(@Nullable Instant since, String after) {

  /** Returns this request continued at a page's cursor. */
  public UnusedRequest after(String next) {
    return new UnusedRequest(since, next);
  }
}
