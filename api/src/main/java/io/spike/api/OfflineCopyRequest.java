package io.spike.api;

import java.time.Duration;
import java.util.Map;

/**
 * The secrets that a client is about to store.
 *
 * @param secrets for each of 1 to 1000 paths, the position in the response that returned its current version, such as
 *     {@code 1.42}
 * @param maxAgeMillis how long the client wants to keep them, at most 30 days
 */
@Json
public record OfflineCopyRequest(Map<String, String> secrets, long maxAgeMillis) {

  public static final int MAX_SECRETS = CacheWatchRequest.MAX_SECRETS;
  /** Also how far investigations look back for copies, so lowering it would hide recorded ones. */
  public static final Duration MAX_AGE = Duration.ofDays(30);

  public OfflineCopyRequest {
    secrets = Map.copyOf(secrets);
  }
}
