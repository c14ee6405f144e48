package io.spike.client;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.OfflineCopyRequest;
import io.spike.api.Position;
import io.spike.api.endpoint.SecretEndpoints;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches for changes to the secrets and policies that the caller may see. Events carry paths and versions, never
 * values. Thread-safe.
 */
public final class Changes {

  /** Kinds of change that a watch reports only on request. */
  public enum Include {
    /** {@link io.spike.api.Change#METADATA_CHANGED}. */
    METADATA,
    /** {@link io.spike.api.Change#EXPIRED}. */
    EXPIRY
  }

  private final SpikeClient client;
  private final RetryingCaller caller;
  private final CallOptions options;

  Changes(SpikeClient client, RetryingCaller caller, CallOptions options) {
    this.client = client;
    this.caller = caller;
    this.options = options;
  }

  /**
   * Declares that the caller keeps a copy of these secrets for outages, which the audit log records. Fails with
   * {@link SpikeException.Kind#CONFLICT} if one has changed since its position; read it again.
   *
   * @param secrets 1 to 1000 paths, each with the position of the response that returned its value
   * @param maxAge at most {@link OfflineCopyRequest#MAX_AGE}
   * @return how long the caller may keep them, counted from the start of this call: less than {@code maxAge} if a secret
   *     expires or temporary access ends earlier
   */
  public Duration keepOffline(Map<String, Position> secrets, Duration maxAge) {
    return Duration.ofMillis(
        client.call(SecretEndpoints.KEEP_OFFLINE, new OfflineCopyRequest(toWire(secrets), maxAge.toMillis()))
            .keepMillis());
  }

  /**
   * Starts watching from now.
   *
   * @param path a secret, or a folder including everything below it; empty for all secrets and policies
   * @return the watch, which the caller must close
   */
  public Watch watch(String path) {
    return watch(path, null, Set.of());
  }

  /**
   * Starts watching with the changes after {@code from}.
   *
   * @param from the {@linkplain Watch#position() position} of an earlier watch or of any response
   */
  public Watch watch(String path, Position from) {
    return watch(path, from, Set.of());
  }

  /**
   * Starts a watch that also reports the kinds of change in {@code include}.
   *
   * @param from as for {@link #watch(String, Position)}; null to start from now
   */
  public Watch watch(String path, @Nullable Position from, Set<Include> include) {
    return new Watch(caller, options, path, from, include, StreamedCall.READ_TIMEOUT);
  }

  /**
   * Passes the lines of {@link SecretEndpoints#WATCH_CACHE} to {@code listener} until the response ends or the thread is
   * interrupted. Unlike a {@link Watch}, it reports lost access and a lost quorum, and does not reconnect.
   *
   * @param id the same for all watches of one consumer, so that each replaces the last
   * @param secrets their paths, each with the {@linkplain SpikeClient#callWithPosition position} at which it was read
   */
  public void watchSecrets(String id, Map<String, Position> secrets, Consumer<CacheWatchLine> listener) {
    CacheWatchCall.run(caller, new CacheWatchRequest(id, CacheWatchRequest.MAX_INTERVAL_MILLIS, toWire(secrets)),
        () -> {},
        listener);
  }

  private static Map<String, String> toWire(Map<String, Position> secrets) {
    Map<String, String> positions = new HashMap<>();
    secrets.forEach((path, position) -> positions.put(path, position.toString()));
    return positions;
  }
}
