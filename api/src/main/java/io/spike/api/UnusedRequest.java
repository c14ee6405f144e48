package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/unused}, answered by an {@link UnusedAnswer}.
 *
 * @param since what nobody used from then on; null for what nobody ever used
 * @param after the {@code next} of the page before
 */
@Json
@OmitEmpty
public record UnusedRequest(@Nullable Instant since, String after) {

  /** The same from where a page ended. */
  public UnusedRequest after(String next) {
    return new UnusedRequest(since, next);
  }
}
