package io.spike.raft.snapshot;

import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.write.Deadline;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of the replica (the state machine): by size or entry count, on demand, and for peers that need one.
 * Thread-safe.
 *
 * <p>Apply is paused while Ratis takes a snapshot, so preparation and cleanup run before and after on this class's own
 * thread. It is a platform thread, since RocksDB calls would pin a virtual one. Having a single thread allows only one
 * snapshot at a time, which matters because Ratis answers a concurrent request with the snapshot in progress, which may
 * lack entries applied meanwhile.
 */
public final class SnapshotTaker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration RETRY_DELAY = Duration.ofMillis(10);
  private static final Duration NEW_ENTRY_TIMEOUT = Duration.ofSeconds(10);

  /** The group operations that snapshots need. */
  public interface Group {
    /**
     * Makes Ratis take a snapshot unless the newest covers everything applied; returns the Raft index that it covers.
     */
    CompletableFuture<Long> snapshot(Duration limit) throws IOException;

    /** The index of the newest entry that is applied or being applied. */
    long lastStartedIndex();

    boolean isReadyLeader();

    /** Appends an empty entry, on the leader. */
    void appendEmptyEntry();

    /** Whether the replica is about to be replaced by a peer's snapshot. */
    boolean isInstallingSnapshot();
  }

  private final RaftSettings settings;
  private final Replica replica;
  private final SnapshotDirectory snapshots;
  private final AppliedWaiters waiters;
  private final Group group;
  private final LongSupplier bytesSinceLastSnapshot;
  private final Executor executor;
  private final ThreadPoolExecutor worker;
  private final AtomicBoolean scheduledInProgress = new AtomicBoolean();

  /**
   * @param waiters signal when the replica has advanced
   * @param bytesSinceLastSnapshot bytes of proposals applied since the last snapshot
   * @param executor completes the futures
   */
  public SnapshotTaker(RaftSettings settings, Replica replica, SnapshotDirectory snapshots, AppliedWaiters waiters,
      Group group, LongSupplier bytesSinceLastSnapshot, Executor executor) {
    this.settings = settings;
    this.replica = replica;
    this.snapshots = snapshots;
    this.waiters = waiters;
    this.group = group;
    this.bytesSinceLastSnapshot = bytesSinceLastSnapshot;
    this.executor = executor;
    worker = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
        Thread.ofPlatform().daemon().name("raft-snapshots-" + settings.self()).factory(), (task, _) -> {
          if (task instanceof Request request) {
            request.failAsClosed();
          }
        });
  }

  /**
   * Snapshots all that this node has applied or acknowledged, unless the newest snapshot covers it; returns the Raft
   * index covered.
   */
  public CompletableFuture<Long> takeSnapshot() {
    Request request = new Request();
    worker.execute(request);
    return request.index;
  }

  /** Takes a snapshot if enough was written since the last one, and deletes old ones. Called periodically. */
  public void takeIfDue() {
    if (isDue() && !group.isInstallingSnapshot() && scheduledInProgress.compareAndSet(false, true)) {
      takeSnapshot().whenComplete((_, error) -> {
        scheduledInProgress.set(false);
        if (error != null) {
          LOG.warn("scheduled snapshot failed: {}", error.getMessage());
        }
      });
    }
    if (snapshots.hasRetired()) {
      worker.execute(this::deleteRetired);
    }
  }

  private boolean isDue() {
    return bytesSinceLastSnapshot.getAsLong() >= settings.snapshotEveryBytes()
        || replica.appliedPosition().index() - snapshots.newest().index() >= settings.snapshotEveryEntries();
  }

  private void deleteRetired() {
    try {
      snapshots.deleteRetired();
    } catch (IOException e) {
      LOG.warn("an old snapshot could not be deleted: {}", e.getMessage());
    }
  }

  /**
   * Snapshots the applied state and deletes all older snapshots. Blocks. Returns false if nothing was applied since the
   * newest, or a peer is reading an older one.
   */
  public boolean replaceSnapshots() throws IOException {
    long before = snapshots.newest().index();
    try {
      if (takeSnapshot().join() <= before) {
        return false;
      }
    } catch (CompletionException e) {
      throw new IOException("cannot take a snapshot: " + e.getMessage(), e);
    }
    return snapshots.deleteAllButNewest();
  }

  /** Takes a snapshot for a peer that needs one beyond {@code index}. Blocks. */
  public void takeSnapshotAfter(long index) throws IOException {
    try {
      Deadline until = Deadline.in(NEW_ENTRY_TIMEOUT);
      while (replica.appliedPosition().index() <= index && group.isReadyLeader() && !until.hasPassed()) {
        // Nothing was written since the entries were purged, so append an entry to cover.
        long next = replica.appliedPosition().index() + 1;
        group.appendEmptyEntry();
        waiters.await(next, until).join();
      }
      takeSnapshot().join();
    } catch (CompletionException e) {
      throw new IOException("cannot take a new snapshot: " + e.getMessage(), e);
    }
  }

  /** Stops taking snapshots and fails pending requests. Waits until the replica is no longer in use. */
  @Override
  public void close() {
    for (Runnable task : worker.shutdownNow()) {
      if (task instanceof Request request) {
        request.failAsClosed();
      }
    }
    try {
      while (!worker.awaitTermination(10, TimeUnit.SECONDS)) {
        LOG.info("a snapshot is still being prepared");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** A queued request for a snapshot of everything that is applied by the time it runs. */
  private final class Request implements Runnable {
    private final CompletableFuture<Long> index = new CompletableFuture<>();

    @Override
    public void run() {
      try {
        long target = group.lastStartedIndex();
        if (target > snapshots.newest().index()) {
          prepare();
        }
        long snapshotIndex = snapshotUpTo(target);
        index.completeAsync(() -> snapshotIndex, executor);
      } catch (ExecutionException e) {
        fail(e.getCause() == null ? e : e.getCause());
      } catch (InterruptedException _) {
        failAsClosed();
      } catch (IOException | RuntimeException e) {
        fail(e);
      }
    }

    /**
     * Ratis counts an entry as applied only after writers and readers may have seen it, and until then responds with the
     * previous snapshot. A negative index means that the replica is being replaced or closed, so a retry is pointless.
     */
    private long snapshotUpTo(long target) throws IOException, InterruptedException, ExecutionException {
      Deadline deadline = Deadline.in(TIMEOUT);
      long snapshotIndex = requestSnapshot(deadline);
      while (snapshotIndex >= 0 && snapshotIndex < target) {
        if (deadline.hasPassed()) {
          throw new IOException("Raft entry " + target + " was not applied within " + TIMEOUT.toSeconds() + " s");
        }
        Thread.sleep(RETRY_DELAY);
        snapshotIndex = requestSnapshot(deadline);
      }
      return snapshotIndex;
    }

    /** Retries if the stale timer of an earlier, completed request fails this one, as happens with Ratis 3.3.0. */
    private long requestSnapshot(Deadline deadline) throws IOException, InterruptedException, ExecutionException {
      while (true) {
        try {
          return group.snapshot(TIMEOUT).get();
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof TimeoutIOException) || deadline.hasPassed()) {
            throw e;
          }
        }
      }
    }

    private void prepare() {
      try {
        replica.prepareCopy();
      } catch (IOException | RuntimeException e) {
        LOG.warn("cannot prepare the store for a snapshot; taking it anyway: {}", e.getMessage());
      }
    }

    void failAsClosed() {
      fail(new UnavailableException(Reason.CLOSED, "this node is shutting down"));
    }

    private void fail(Throwable cause) {
      executor.execute(() -> index.completeExceptionally(cause));
    }
  }
}
