package io.spike.api;

import java.util.Map;

/**
 * The secrets in a client's cache. The encoded request can have at most 64 KiB.
 *
 * @param id a random ID of the cache, at most 128 characters. The watch replaces the caller's earlier one with this ID on
 *     the same node
 * @param intervalMillis the time between confirmations, from 1000 to 10000
 * @param secrets for each of 1 to 1000 paths, the position in the response that returned its current version, such as
 *     {@code 1.42}
 */
@Json
public record CacheWatchRequest(String id, long intervalMillis, Map<String, String> secrets) {

  public static final int MAX_SECRETS = 1000;
  /** Bounds the memory that a node holds for the duration of the watch. */
  public static final int MAX_BYTES = 64 * 1024;
  public static final long MIN_INTERVAL_MILLIS = 1000;
  /** Shorter than the idle timeouts of servers and proxies. */
  public static final long MAX_INTERVAL_MILLIS = 10_000;

  public CacheWatchRequest {
    secrets = Map.copyOf(secrets);
  }
}
