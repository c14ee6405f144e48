package io.spike.raft.write;

import io.spike.raft.model.RaftSettings;
import io.spike.store.log.BatchFrame;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Pads the Raft log so that its current entries can be purged, which erases destroyed secret values from disk. Ratis
 * purges only whole closed segments covered by a snapshot, and keeps a number of trailing entries, so this appends
 * enough to close every open segment and exceed that number. Stateless except for its settings.
 */
public final class LogPadding {

  private static final int MAX_FILLER_BYTES = 1 << 20;
  private static final int MAX_IN_FLIGHT = 8;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final long segmentBytes;
  private final long keptEntries;
  private final Function<byte[], CompletableFuture<byte[]>> append;
  private final Supplier<Long> timestamps;

  /**
   * @param append appends one entry; its future fails where it could not be committed
   * @param timestamps the leader's clock, nanoseconds since 1970
   */
  public LogPadding(RaftSettings settings, Function<byte[], CompletableFuture<byte[]>> append,
      Supplier<Long> timestamps) {
    this.segmentBytes = settings.segmentBytes();
    this.keptEntries = settings.keptEntries();
    this.append = append;
    this.timestamps = timestamps;
  }

  /** Appends and waits; throws {@link java.util.concurrent.CompletionException} with the first failure. */
  public void appendPadding() {
    int bytes = (int) Math.min(MAX_FILLER_BYTES, segmentBytes / 2);
    long largeEntryCount = segmentBytes / bytes + 2;
    // One at a time, because writes and heartbeats queue behind them on the same connections.
    for (long i = 0; i < largeEntryCount; i++) {
      append.apply(BatchFrame.encodePadding(timestamps.get(), bytes)).join();
    }
    Deque<CompletableFuture<byte[]>> inFlight = new ArrayDeque<>();
    for (long i = 0; i < keptEntries + 1; i++) {
      if (inFlight.size() == MAX_IN_FLIGHT) {
        inFlight.remove().join();
      }
      inFlight.add(append.apply(BatchFrame.encodePadding(timestamps.get(), 0)));
    }
    inFlight.forEach(CompletableFuture::join);
  }

  /**
   * Waits until {@code followersCaughtUp}, or for {@code limit}. Only a quorum acknowledges the padding. If the leader purged
   * its log right away, any slower follower would need a snapshot, and would not serve until it had repeated its erasure.
   */
  public static void awaitFollowers(BooleanSupplier followersCaughtUp, Duration limit) throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    while (!followersCaughtUp.getAsBoolean() && !deadline.hasPassed()) {
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
