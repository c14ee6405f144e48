package io.spike.nexus.storage;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.log.RewriteRunner;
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
final class RewriteGuard implements RewriteRunner {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Replaces all snapshots by a new one; returns false if that is not possible now. */
  @FunctionalInterface
  interface SnapshotReplacer {
    boolean replace() throws IOException;
  }

  private final LongSupplier freeBytes;
  private final LongSupplier reserveBytes;
  private final Duration timeout;
  private final AtomicLong rewrites = new AtomicLong();
  private volatile long releasedRewrites;

  /** @param timeout how long a rewrite waits for the files of earlier ones to be released */
  RewriteGuard(LongSupplier freeBytes, LongSupplier reserveBytes, Duration timeout) {
    this.freeBytes = freeBytes;
    this.reserveBytes = reserveBytes;
    this.timeout = timeout;
  }

  @Override
  public void run(Rewrite rewrite) throws IOException, InterruptedException {
    awaitRoom();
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
    } catch (IOException | UncheckedIOException e) {
      if (filling.get()) {
        throw new IOException("a rewrite of files was canceled before it filled the disk; "
            + "add disk space unless this recovers", e);
      }
      throw e;
    } finally {
      rewrites.incrementAndGet();
      watchdog.stop();
    }
  }

  /** In the reserve, waits until the files of earlier rewrites are released. */
  private void awaitRoom() throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (hasUnreleasedFiles() && freeBytes.getAsLong() < reserveBytes.getAsLong()) {
      if (System.nanoTime() - start >= timeout.toNanos()) {
        throw new IOException("the disk is nearly full, and old snapshots cannot be deleted yet; that needs a leader, "
            + "and that no other node is fetching one");
      }
      Thread.sleep(POLL_INTERVAL);
    }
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
