package io.spike.raft.clock;

import io.spike.raft.model.Voters;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the timestamps that the leader puts on Raft entries: its own clock, capped so that it is never far ahead of
 * the other voters' clocks. A minority of fast clocks therefore cannot push those timestamps into the future. It always
 * returns a timestamp, so clock skew never stops writes. Thread-safe; times are nanoseconds since 1970-01-01T00:00:00Z.
 *
 * <p>A peer's clock is stored as an offset from this process's monotonic clock, so a step of the local clock does not
 * affect it.
 */
public final class ClockGuard {

  /** The clock skew above which it is reported. */
  static final Duration MAX_SKEW = Duration.ofMillis(500);
  /** A slower round trip makes the clock reading too imprecise. */
  public static final Duration MAX_ROUND_TRIP = Duration.ofMillis(200);
  private static final long NO_TERM = -1;

  private final String self;
  private final InstantSource clock;
  private final LongSupplier monotonicNanos;
  private final Supplier<Voters> voters;
  /** By peer: its clock when the monotonic clock was 0. */
  private final Map<String, Long> peerOffsets = new ConcurrentHashMap<>();
  private volatile long measuredTerm = NO_TERM;

  /** This node's clock, and the lower median of the known clocks, including this node's. */
  record Reading(long own, long median) {

    /** Whether it is too far ahead to be used for timestamps. */
    boolean isAhead() {
      return own > median + MAX_SKEW.toNanos();
    }

    /** Whether it is so far behind that entry timestamps would fall behind the others' clocks. */
    boolean isBehind() {
      return own < median - MAX_SKEW.toNanos();
    }
  }

  /**
   * @param monotonicNanos nanoseconds from any origin, never stepped
   * @param voters the nodes whose clocks count
   */
  public ClockGuard(String self, InstantSource clock, LongSupplier monotonicNanos, Supplier<Voters> voters) {
    this.self = self;
    this.clock = clock;
    this.monotonicNanos = monotonicNanos;
    this.voters = voters;
  }

  /** Records a peer's clock when it responded; {@code sentAt} is the monotonic clock when the request was sent. */
  void recordClock(String peer, long peerClock, long sentAt) {
    long roundTrip = monotonicNanos.getAsLong() - sentAt;
    if (roundTrip >= 0 && roundTrip <= MAX_ROUND_TRIP.toNanos()) {
      peerOffsets.put(peer, peerClock - (sentAt + roundTrip / 2));
    }
  }

  /** Whether the clocks of a majority of the voters are known, this node's included. */
  boolean hasMajorityOfClocks() {
    Set<String> known = new HashSet<>(peerOffsets.keySet());
    known.add(self);
    return voters.get().isMajority(known);
  }

  /**
   * The timestamp to use in {@code term}; queries the peers before the first one of each term.
   *
   * @param measure queries all peers, reports to {@link #recordClock}, and completes once enough have responded or no more will
   */
  CompletableFuture<Long> timestamp(long term, Supplier<CompletableFuture<@Nullable Void>> measure) {
    if (term == measuredTerm) {
      return CompletableFuture.completedFuture(timestamp());
    }
    peerOffsets.clear();
    return measure.get().handle((_, _) -> {
      measuredTerm = term;
      return timestamp();
    });
  }

  private long timestamp() {
    Reading now = readClocks();
    return Math.min(now.own, now.median + MAX_SKEW.toNanos());
  }

  Reading readClocks() {
    long own = toEpochNanos(clock.instant());
    long monotonicNow = monotonicNanos.getAsLong();
    Voters currentVoters = voters.get();
    List<Long> known = new ArrayList<>(List.of(own));
    peerOffsets.forEach((peer, peerOffset) -> {
      if (currentVoters.current().contains(peer) || currentVoters.previous().contains(peer)) {
        known.add(peerOffset + monotonicNow);
      }
    });
    known.sort(null);
    return new Reading(own, known.get((known.size() - 1) / 2));
  }

  /** How far each known voter clock, including this node's, is ahead of the median. */
  public Map<String, Duration> offsets() {
    Reading now = readClocks();
    Map<String, Duration> offsets = new TreeMap<>(Map.of(self, Duration.ofNanos(now.own - now.median)));
    long monotonicNow = monotonicNanos.getAsLong();
    Voters currentVoters = voters.get();
    peerOffsets.forEach((peer, peerOffset) -> {
      if (currentVoters.current().contains(peer)) {
        offsets.put(peer, Duration.ofNanos(peerOffset + monotonicNow - now.median));
      }
    });
    return offsets;
  }

  /** Whether the clock of {@code peer} is known and near the median. */
  boolean isNearMedian(String peer) {
    Long peerOffset = peerOffsets.get(peer);
    return peerOffset != null
        && Math.abs(peerOffset + monotonicNanos.getAsLong() - readClocks().median) <= MAX_SKEW.toNanos();
  }

  /** Nanoseconds since 1970. */
  public static long toEpochNanos(Instant instant) {
    return Math.addExact(Math.multiplyExact(instant.getEpochSecond(), 1_000_000_000L), instant.getNano());
  }
}
