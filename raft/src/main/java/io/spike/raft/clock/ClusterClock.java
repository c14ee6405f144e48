package io.spike.raft.clock;

import io.spike.raft.model.Voters;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The median of the voters' clocks, as any node can tell without a leader or a new entry. A peer's last reading advances
 * with this process's monotonic clock, also while that peer is down. Of two middle clocks the later one counts, so a
 * minority of slow clocks never holds this one back. Thread-safe.
 */
public final class ClusterClock implements InstantSource {

  private final String self;
  private final InstantSource clock;
  private final LongSupplier monotonicNanos;
  private final Supplier<Voters> voters;
  /** By peer: its clock when the monotonic clock was 0. */
  private final Map<String, Long> peerOffsets = new ConcurrentHashMap<>();
  /** Those of the voters. Every request can read this clock, so it does not ask Ratis for them. */
  private volatile long[] voterOffsets = {};
  private volatile boolean hasMajority;

  public ClusterClock(String self, InstantSource clock, LongSupplier monotonicNanos, Supplier<Voters> voters) {
    this.self = self;
    this.clock = clock;
    this.monotonicNanos = monotonicNanos;
    this.voters = voters;
  }

  /** Records the clock in a response that has just arrived. The reading is late by the response's travel time. */
  void recordClock(String peer, long peerClock) {
    peerOffsets.put(peer, peerClock - monotonicNanos.getAsLong());
  }

  /** Makes the latest readings count, and those of former voters no longer. */
  public synchronized void update() {
    Voters now = voters.get();
    peerOffsets.keySet().removeIf(peer -> !now.current().contains(peer) && !now.previous().contains(peer));
    voterOffsets = peerOffsets.values().stream().mapToLong(offset -> offset).toArray();
    Set<String> known = new HashSet<>(peerOffsets.keySet());
    known.add(self);
    hasMajority = now.isMajority(known);
  }

  /** Whether a majority of the voters have been heard since this node started. Until then, its time may be wrong. */
  public boolean hasMajority() {
    if (!hasMajority) {
      update();
    }
    return hasMajority;
  }

  @Override
  public Instant instant() {
    long[] clocks = readClocks();
    return Instant.ofEpochSecond(0, clocks[clocks.length / 2]);
  }

  /** Like {@link #instant}, with the earlier of two middle clocks, which a minority of fast clocks never advances. */
  public Instant earlierInstant() {
    long[] clocks = readClocks();
    return Instant.ofEpochSecond(0, clocks[(clocks.length - 1) / 2]);
  }

  private long[] readClocks() {
    long monotonicNow = monotonicNanos.getAsLong();
    return LongStream.concat(LongStream.of(ClockGuard.toEpochNanos(clock.instant())),
        LongStream.of(voterOffsets).map(offset -> offset + monotonicNow)).sorted().toArray();
  }
}
