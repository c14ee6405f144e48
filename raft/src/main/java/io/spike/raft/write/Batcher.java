package io.spike.raft.write;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.store.log.BatchFrame;
import io.spike.store.memory.MemoryBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches proposals (encoded write requests) into Raft entries on the leader. One entry is in flight, and everything
 * that arrives meanwhile goes into the next. Thread-safe.
 *
 * <p>An entry costs the same with one proposal as with dozens, so the next entry also lingers for callers that just got
 * a response, as long as they tend to return quickly; see {@link BatchLinger}. A single writer never waits.
 */
public final class Batcher {

  public static final int MAX_PROPOSALS = 256;
  static final int MAX_BATCH_BYTES = 1 << 20;
  /** Leaves room for framing below the largest entry Ratis takes. */
  public static final int MAX_PROPOSAL_BYTES = 7 << 19;
  static final int MAX_QUEUED = 8192;
  static final long MAX_QUEUED_BYTES = MemoryBudget.PROCESS.heapShare(64 << 20);
  private static final Duration MAX_LINGER = Duration.ofMillis(20);

  private record QueuedProposal(byte[] proposal, CompletableFuture<byte[]> outcome) {}

  private final Function<byte[], CompletableFuture<byte[]>> append;
  private final BooleanSupplier isReadyLeader;
  private final Supplier<CompletableFuture<Long>> timestamps;
  private final BiConsumer<Runnable, Duration> scheduler;
  private final Executor executor;
  private final ReentrantLock lock = new ReentrantLock();
  /** These are guarded by lock. */
  private final ArrayDeque<QueuedProposal> queue = new ArrayDeque<>();
  private final BatchLinger linger = new BatchLinger();
  private int queuedBytes;
  private boolean inFlight;
  /** How many proposals the next entry is waiting for, 0 if it is not waiting. {@code inFlight} stays set meanwhile. */
  private int targetQueueSize;
  /** Incremented whenever a wait may have ended, so that a stale timer can be recognized. */
  private long waitSequence;
  private boolean paused;
  private @Nullable CompletableFuture<@Nullable Void> idle;

  /**
   * @param append appends one entry; fails with {@link AppendFailure}
   * @param isReadyLeader whether this node is the leader and ready
   * @param timestamps supplies an entry's timestamp, nanoseconds since 1970; never fails, but may complete later
   * @param scheduler runs a task after a delay, on another thread
   * @param executor sends responses, so that callers never delay apply; must start tasks roughly in submission order
   */
  public Batcher(Function<byte[], CompletableFuture<byte[]>> append, BooleanSupplier isReadyLeader,
      Supplier<CompletableFuture<Long>> timestamps, BiConsumer<Runnable, Duration> scheduler, Executor executor) {
    this.append = append;
    this.isReadyLeader = isReadyLeader;
    this.timestamps = timestamps;
    this.scheduler = scheduler;
    this.executor = executor;
  }

  /**
   * Returns the proposal's outcome; fails with {@link UnavailableException}. Callbacks must not block, since they would
   * stall the log.
   */
  public CompletableFuture<byte[]> submit(byte[] proposal) {
    if (proposal.length > MAX_PROPOSAL_BYTES) {
      return CompletableFuture.failedFuture(new UnavailableException(Reason.TOO_LARGE,
          "a proposal of " + proposal.length + " bytes is larger than " + MAX_PROPOSAL_BYTES));
    }
    QueuedProposal item = new QueuedProposal(proposal, new CompletableFuture<>());
    List<QueuedProposal> batch = null;
    lock.lock();
    try {
      if (!paused && !isReadyLeader.getAsBoolean()) {
        return CompletableFuture.failedFuture(notLeader());
      }
      if (queue.size() >= MAX_QUEUED || queuedBytes > MAX_QUEUED_BYTES) {
        return CompletableFuture
            .failedFuture(
                new UnavailableException(Reason.OVERLOADED, queue.size() + " writes are already queued; the limit is "
                    + MAX_QUEUED + " writes or " + (MAX_QUEUED_BYTES >> 20) + " MiB"));
      }
      queue.add(item);
      queuedBytes += proposal.length;
      if (!paused && (!inFlight || targetQueueSize > 0 && isBatchReady())) {
        batch = takeBatch();
      }
    } finally {
      lock.unlock();
    }
    if (batch != null) {
      send(batch);
    }
    return item.outcome;
  }

  /**
   * Sends an entry, even an empty one, unless one is in flight; the append carries the commit index to the followers.
   */
  public void flush() {
    List<QueuedProposal> batch;
    lock.lock();
    try {
      if (inFlight && targetQueueSize == 0 || paused || !isReadyLeader.getAsBoolean()) {
        return;
      }
      targetQueueSize = 0;
      batch = takeBatch();
      inFlight = true;
    } finally {
      lock.unlock();
    }
    send(batch);
  }

  /** Stops sending entries but keeps queueing; completes when none is in flight. */
  public CompletableFuture<@Nullable Void> pause() {
    lock.lock();
    try {
      paused = true;
      if (targetQueueSize > 0) {
        targetQueueSize = 0;
        inFlight = false;
        waitSequence++;
      }
      if (!inFlight) {
        return CompletableFuture.completedFuture(null);
      }
      if (idle == null) {
        idle = new CompletableFuture<>();
      }
      return idle;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Resumes. Queued proposals are sent if this node is the leader; otherwise they are definitely refused, so that they
   * are retried elsewhere.
   */
  public void resume() {
    List<QueuedProposal> batch = null;
    lock.lock();
    try {
      paused = false;
      if (!inFlight && !queue.isEmpty()) {
        batch = takeBatch();
      }
    } finally {
      lock.unlock();
    }
    if (batch != null) {
      send(batch);
    }
  }

  /** Definitely refuses all queued proposals; the entry in flight gets its own result. */
  public void refuseQueued(Reason reason, String message) {
    List<QueuedProposal> all;
    lock.lock();
    try {
      if (paused) {
        // The leadership transfer that holds them decides where they go.
        return;
      }
      all = new ArrayList<>(queue);
      queue.clear();
      queuedBytes = 0;
    } finally {
      lock.unlock();
    }
    refuse(all, new UnavailableException(reason, message));
  }

  private boolean isBatchReady() {
    return queue.size() >= targetQueueSize || queuedBytes >= MAX_BATCH_BYTES;
  }

  /** The proposals for the next entry; empty if nothing is queued, in which case no entry is in flight. */
  private List<QueuedProposal> takeBatch() {
    waitSequence++;
    if (targetQueueSize > 0) {
      linger.recordWait(isBatchReady());
      targetQueueSize = 0;
    }
    List<QueuedProposal> batch = new ArrayList<>();
    int bytes = 0;
    while (!queue.isEmpty() && batch.size() < MAX_PROPOSALS) {
      int next = queue.peek().proposal.length;
      if (!batch.isEmpty() && bytes + next > MAX_BATCH_BYTES) {
        break;
      }
      bytes += next;
      batch.add(queue.remove());
    }
    queuedBytes -= bytes;
    inFlight = !batch.isEmpty();
    return batch;
  }

  private void send(List<QueuedProposal> batch) {
    long startNanos = System.nanoTime();
    if (!isReadyLeader.getAsBoolean()) {
      lingerOrSendNext(0, 0);
      refuse(batch, notLeader());
      return;
    }
    timestamps.get()
        .thenCompose(timestamp -> append
            .apply(BatchFrame.encode(timestamp, batch.stream().map(QueuedProposal::proposal).toList())))
        .whenComplete((reply, failure) -> executor.execute(() -> {
          long elapsedNanos = System.nanoTime() - startNanos;
          int expected = computeTargetQueueSize(reply == null ? 0 : batch.size());
          try {
            complete(batch, reply, failure);
          } finally {
            // Queued after the responses, since some of those callers resubmit immediately.
            executor.execute(() -> lingerOrSendNext(expected, elapsedNanos));
          }
        }));
  }

  private int computeTargetQueueSize(int completed) {
    lock.lock();
    try {
      return Math.min(linger.targetQueueSize(completed, queue.size()), MAX_PROPOSALS);
    } finally {
      lock.unlock();
    }
  }

  /**
   * After an entry, starts the next one or waits for {@code expected} proposals, at most as long as that entry took.
   */
  private void lingerOrSendNext(int expected, long nanos) {
    long expectedSequence;
    boolean shouldLinger;
    lock.lock();
    try {
      expectedSequence = waitSequence;
      // With nothing in flight, the first proposal to arrive is sent immediately anyway.
      shouldLinger = !paused && expected > Math.max(queue.size(), 1) && queuedBytes < MAX_BATCH_BYTES;
      targetQueueSize = shouldLinger ? expected : 0;
    } finally {
      lock.unlock();
    }
    if (shouldLinger) {
      scheduler.accept(() -> sendNextBatch(expectedSequence), Duration.ofNanos(Math.min(nanos, MAX_LINGER.toNanos())));
    } else {
      sendNextBatch(expectedSequence);
    }
  }

  /** Starts the next entry unless there has been one since {@code expectedSequence}. */
  private void sendNextBatch(long expectedSequence) {
    List<QueuedProposal> batch = List.of();
    CompletableFuture<@Nullable Void> waiting = null;
    lock.lock();
    try {
      if (waitSequence != expectedSequence) {
        return;
      }
      if (paused) {
        inFlight = false;
        waiting = idle;
        idle = null;
      } else {
        batch = takeBatch();
      }
    } finally {
      lock.unlock();
    }
    if (!batch.isEmpty()) {
      List<QueuedProposal> next = batch;
      if (isReadyLeader.getAsBoolean()) {
        send(next);
      } else {
        // Not recursive: there may be many batches to refuse.
        executor.execute(() -> send(next));
      }
    }
    if (waiting != null) {
      CompletableFuture<@Nullable Void> pauseCompleted = waiting;
      executor.execute(() -> pauseCompleted.complete(null));
    }
  }

  private void complete(List<QueuedProposal> batch, byte @Nullable [] reply, @Nullable Throwable error) {
    if (reply == null) {
      Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
      boolean unknown = !(cause instanceof AppendFailure failure) || failure.outcomeUnknown();
      String why = String.valueOf(cause == null ? null : cause.getMessage());
      refuse(batch, new UnavailableException(unknown ? Reason.UNKNOWN_OUTCOME : Reason.NOT_LEADER, unknown,
          "the leader could not commit the entry: " + why));
      return;
    }
    List<byte[]> outcomes = BatchFrame.decodeOutcomes(reply);
    if (outcomes.size() != batch.size()) {
      // This is the reply of a node that is about to halt or close.
      refuse(batch, new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "this node's store has failed"));
      return;
    }
    for (int i = 0; i < outcomes.size(); i++) {
      batch.get(i).outcome.complete(outcomes.get(i));
    }
  }

  private void refuse(List<QueuedProposal> batch, UnavailableException why) {
    executor.execute(() -> batch.forEach(item -> item.outcome.completeExceptionally(why)));
  }

  private static UnavailableException notLeader() {
    return new UnavailableException(Reason.NOT_LEADER, "this node is not the leader");
  }
}
