package io.spike.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of every call of a client, for metrics. Called on the caller's thread; must be thread-safe and must not throw. */
@FunctionalInterface
public interface CallObserver {

  /** Observes nothing. */
  CallObserver NONE = (endpoint, duration, attempts, failure) -> {};

  /**
   * Reports one call.
   *
   * @param endpoint the API route and action, such as {@code /v1/store/secrets?action=get}; never a secret's path
   * @param latency of the whole call, including retries; for a watch or stream, how long it was open
   * @param attempts the number of requests sent
   * @param failure null if the call succeeded
   */
  void completed(String endpoint, Duration latency, int attempts, SpikeException.@Nullable Kind failure);
}
