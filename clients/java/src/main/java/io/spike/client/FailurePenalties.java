package io.spike.client;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Decides for how long a client avoids an address that has failed. Each attempt on a silent node costs a timeout, so
 * the time doubles until the node responds. Thread-safe.
 */
final class FailurePenalties {
  private static final long FIRST_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long MAX_NANOS = Duration.ofMinutes(1).toNanos();

  private record Penalty(long startNanos, long lengthNanos) {
    boolean appliesAt(long nanos) {
      return nanos - startNanos < lengthNanos;
    }

    /** Concurrent calls fail together, and count as one failure. */
    Penalty renewedAt(long nanos) {
      return new Penalty(nanos, appliesAt(nanos) ? lengthNanos : Math.min(2 * lengthNanos, MAX_NANOS));
    }
  }

  private final Map<URI, Penalty> penalties = new ConcurrentHashMap<>();
  private final LongSupplier nanoTime;

  FailurePenalties(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  void recordFailure(URI address) {
    long now = nanoTime.getAsLong();
    penalties.merge(address, new Penalty(now, FIRST_NANOS), (previous, first) -> previous.renewedAt(now));
  }

  void recordResponse(URI address) {
    if (!penalties.isEmpty())
      penalties.remove(address);
  }

  boolean isAvoided(URI address) {
    Penalty penalty = penalties.isEmpty() ? null : penalties.get(address);
    return penalty != null && penalty.appliesAt(nanoTime.getAsLong());
  }
}
