package io.spike.client;

import io.spike.api.CacheWatchRequest;
import java.time.Duration;

/**
 * The limits of a {@link SecretCache}.
 *
 * @param maxEntries from 1 to 1000. Beyond it, or beyond about 64 KiB of paths, the least recently used secret is evicted
 * @param maxStaleness how long a value is served after the cluster last confirmed it; from 3 seconds to 5 minutes
 * @param serveDuringOutage how much longer it is served while the cluster is unavailable; from zero to 24 hours. A change or
 *     revocation that the client cannot learn of goes unnoticed for that long
 */
public record CacheSettings(int maxEntries, Duration maxStaleness, Duration serveDuringOutage) {

  /** Up to 1000 secrets, at most 30 seconds stale, and not served for longer during an outage. */
  public static final CacheSettings DEFAULT = new CacheSettings(CacheWatchRequest.MAX_SECRETS, Duration.ofSeconds(30),
      Duration.ZERO);

  /** Leaves time to reconnect after a missed confirmation. */
  private static final int CONFIRMATIONS_PER_STALENESS = 3;

  /** Throws {@link IllegalArgumentException} for a value outside its range. */
  public CacheSettings {
    if (maxEntries < 1 || maxEntries > CacheWatchRequest.MAX_SECRETS)
      throw new IllegalArgumentException("maxEntries must be from 1 to " + CacheWatchRequest.MAX_SECRETS);
    if (maxStaleness.compareTo(Duration.ofSeconds(3)) < 0 || maxStaleness.compareTo(Duration.ofMinutes(5)) > 0)
      throw new IllegalArgumentException("maxStaleness must be from 3 seconds to 5 minutes");
    if (serveDuringOutage.isNegative() || serveDuringOutage.compareTo(Duration.ofHours(24)) > 0)
      throw new IllegalArgumentException("serveDuringOutage must be from zero to 24 hours");
  }

  public CacheSettings withMaxEntries(int max) {
    return new CacheSettings(max, maxStaleness, serveDuringOutage);
  }

  public CacheSettings withMaxStaleness(Duration max) {
    return new CacheSettings(maxEntries, max, serveDuringOutage);
  }

  public CacheSettings withServeDuringOutage(Duration max) {
    return new CacheSettings(maxEntries, maxStaleness, max);
  }

  Duration confirmationInterval() {
    return Duration.ofMillis(
        Math.min(maxStaleness.toMillis() / CONFIRMATIONS_PER_STALENESS, CacheWatchRequest.MAX_INTERVAL_MILLIS));
  }
}
