package io.spike.api;

import java.util.List;
import java.util.Map;

/**
 * One line of the response to a cache's watch. Times count from when the client sent the request, and are never too late.
 * They therefore need no synchronized clocks, and stay true if the line is delayed.
 *
 * @param confirmedMillis a time at which a quorum confirmed that the caller could still read every watched secret that is not
 *     reported as outdated, and that none of them had changed
 * @param outdated paths that may have changed, or that the caller may no longer read. Each is reported once, and is then no
 *     longer watched
 * @param expiresMillis in the first line, when the secrets that expire do so. Their expiry is not reported again
 */
@Json
public record CacheWatchLine(long confirmedMillis, @OmitEmpty List<String> outdated,
    @OmitEmpty Map<String, Long> expiresMillis) {

  public CacheWatchLine {
    outdated = List.copyOf(outdated);
    expiresMillis = Map.copyOf(expiresMillis);
  }
}
