package io.spike.nexus.storage;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.log.RewriteRunner.Rewrite;
import io.spike.store.rocks.Cancellation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Keeps the rewrites that free space from filling the disk. A rewrite first takes space: its old files stay until the
 * snapshots that link to them are replaced, which a peer that reads one, or a missing leader, can delay. Thread-safe.
 */
final class RewriteGuard {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  /** What a flush and a snapshot write besides the unflushed rows. */
  private static final long FLUSH_OVERHEAD_BYTES = 1L << 20;

  /** Replaces all snapshots by a new one; returns false if that is not possible now. */
  @FunctionalInterface
  interface SnapshotReplacer {
    boolean replace() throws IOException;
  }

  private final LongSupplier freeBytes;
  private final LongSupplier reserveBytes;
  private final LongSupplier unflushedBytes;
  private final Duration timeout;
  private final AtomicLong rewrites = new AtomicLong();
  private volatile long releasedRewrites;

  /** @param timeout how long a rewrite waits for the files of earlier ones to be released */
  RewriteGuard(LongSupplier freeBytes, LongSupplier reserveBytes, LongSupplier unflushedBytes, Duration timeout) {
    this.freeBytes = freeBytes;
    this.reserveBytes = reserveBytes;
    this.unflushedBytes = unflushedBytes;
    this.timeout = timeout;
  }

  /** Runs a rewrite of files that snapshots link to; returns false if it does not fit. */
  boolean rewriteStore(Rewrite rewrite) throws IOException, InterruptedException {
    awaitRelease();
    if (!hasRoomToFlush()) {
      return false;
    }
    try {
      return rewrite(rewrite);
    } finally {
      rewrites.incrementAndGet();
    }
  }

  /** Returns false if the rewrite was canceled because it does not fit. */
  boolean rewrite(Rewrite rewrite) throws IOException {
    // Relative to the free space too, so that a rewrite that fits still runs deep in the reserve.
    long floor = Math.min(reserveBytes.getAsLong(), freeBytes.getAsLong()) / 4;
    Cancellation cancellation = new Cancellation();
    AtomicBoolean filling = new AtomicBoolean();
    RunningTask watchdog = PeriodicTask.every("rewrite-watchdog", POLL_INTERVAL, () -> {
      if (freeBytes.getAsLong() < floor) {
        filling.set(true);
        cancellation.cancel();
      }
    }).start();
    try {
      rewrite.run(cancellation);
      return true;
    } catch (IOException | UncheckedIOException e) {
      if (filling.get()) {
        return false;
      }
      throw e;
    } finally {
      watchdog.stop();
    }
  }

  /** Near the reserve, waits until the files of earlier rewrites are released. */
  private void awaitRelease() throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (hasUnreleasedFiles() && freeBytes.getAsLong() < 2 * reserveBytes.getAsLong()) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        throw new IOException("the disk is nearly full, and old snapshots cannot be deleted yet; "
            + "check that the cluster has a leader, wait for nodes that are catching up, or add disk space");
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Rewrites and snapshots first flush the store, which cannot be canceled and would not survive a full disk. */
  boolean hasRoomToFlush() {
    return freeBytes.getAsLong() >= unflushedBytes.getAsLong() + FLUSH_OVERHEAD_BYTES;
  }

  boolean hasUnreleasedFiles() {
    return releasedRewrites < rewrites.get();
  }

  /** Releases the files of the rewrites that have ended, if the replacer succeeds. One thread at a time. */
  boolean release(SnapshotReplacer replacer) throws IOException {
    long ended = rewrites.get();
    boolean replaced = replacer.replace();
    if (replaced) {
      releasedRewrites = ended;
    }
    return replaced;
  }
}
