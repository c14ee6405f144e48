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
 * Packs proposals into Raft entries on the leader: one entry in flight, and all that arrives meanwhile goes into the
 * next. Thread-safe.
 *
 * <p>An entry costs the same with one proposal as with dozens. So the next one also waits for callers who were just answered, as long
 * as they come back soon, see {@link BatchLinger}; who writes alone waits for nobody.
 */
public final class Batcher {

  /** So many go into one entry at most. */
  public static final int MAX_PROPOSALS = 256;
  static final int MAX_BATCH_BYTES = 1 << 20;
  /** Leaves room for framing below the largest entry Ratis takes. */
  public static final int MAX_PROPOSAL_BYTES = 7 << 19;
  static final int MAX_QUEUED = 8192;
  static final long MAX_QUEUED_BYTES = MemoryBudget.PROCESS.heapShare(64 << 20);
  private static final Duration LONGEST_WAIT = Duration.ofMillis(20);

  private record Item(byte[] proposal, CompletableFuture<byte[]> outcome) {}

  private final Function<byte[], CompletableFuture<byte[]>> append;
  private final BooleanSupplier leads;
  private final Supplier<CompletableFuture<Long>> stamps;
  private final BiConsumer<Runnable, Duration> later;
  private final Executor executor;
  private final ReentrantLock lock = new ReentrantLock();
  /** These are guarded by lock. */
  private final ArrayDeque<Item> queue = new ArrayDeque<>();
  private final BatchLinger returning = new BatchLinger();
  private int queuedBytes;
  private boolean inFlight;
  /** How many proposals the next entry waits for, 0 when it does not. While it waits, {@code inFlight} stays. */
  private int awaited;
  /** Grows whenever a wait may have ended, so that a timer knows whether it is too late. */
  private long turn;
  private boolean held;
  private @Nullable CompletableFuture<@Nullable Void> idle;

  /**
   * @param append appends one entry; fails with {@link AppendFailure}
   * @param leads whether this node leads and is ready
   * @param stamps the time to stamp an entry with, nanoseconds since 1970; never fails, and need not be there at once
   * @param later runs a task after a time, not on the thread that asks
   * @param executor answers, so that callers never delay apply; begins what it is given in that order, or nearly so
   */
  public Batcher(Function<byte[], CompletableFuture<byte[]>> append, BooleanSupplier leads,
      Supplier<CompletableFuture<Long>> stamps, BiConsumer<Runnable, Duration> later, Executor executor) {
    this.append = append;
    this.leads = leads;
    this.stamps = stamps;
    this.later = later;
    this.executor = executor;
  }

  /** The outcome of the proposal; fails with {@link UnavailableException}. What is chained to it must not block: it would hold up the log. */
  public CompletableFuture<byte[]> submit(byte[] proposal) {
    if (proposal.length > MAX_PROPOSAL_BYTES) {
      return CompletableFuture.failedFuture(new UnavailableException(Reason.TOO_LARGE,
          "a proposal of " + proposal.length + " bytes is larger than " + MAX_PROPOSAL_BYTES));
    }
    Item item = new Item(proposal, new CompletableFuture<>());
    List<Item> batch = null;
    lock.lock();
    try {
      if (!held && !leads.getAsBoolean()) {
        return CompletableFuture.failedFuture(notLeader());
      }
      if (queue.size() >= MAX_QUEUED || queuedBytes > MAX_QUEUED_BYTES) {
        return CompletableFuture
            .failedFuture(new UnavailableException(Reason.OVERLOADED, queue.size() + " proposals wait already"));
      }
      queue.add(item);
      queuedBytes += proposal.length;
      if (!held && (!inFlight || awaited > 0 && haveCome())) {
        batch = take();
      }
    } finally {
      lock.unlock();
    }
    if (batch != null) {
      send(batch);
    }
    return item.outcome;
  }

  /** Sends an entry, if only an empty one, unless one is in flight: its append tells followers how far is committed. */
  public void nudge() {
    List<Item> batch;
    lock.lock();
    try {
      if (inFlight && awaited == 0 || held || !leads.getAsBoolean()) {
        return;
      }
      awaited = 0;
      batch = take();
      inFlight = true;
    } finally {
      lock.unlock();
    }
    send(batch);
  }

  /** Starts no further entry, keeps queueing; completes when none is in flight. */
  public CompletableFuture<@Nullable Void> hold() {
    lock.lock();
    try {
      held = true;
      if (awaited > 0) {
        awaited = 0;
        inFlight = false;
        turn++;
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

  /** Goes on: what is queued is sent when this node leads, and else certainly refused, so that it goes elsewhere. */
  public void release() {
    List<Item> batch = null;
    lock.lock();
    try {
      held = false;
      if (!inFlight && !queue.isEmpty()) {
        batch = take();
      }
    } finally {
      lock.unlock();
    }
    if (batch != null) {
      send(batch);
    }
  }

  /** Refuses all that is queued, for certain; the entry in flight gets its own answer. */
  public void refuseQueued(Reason reason, String sentence) {
    List<Item> all;
    lock.lock();
    try {
      if (held) {
        // The transfer that holds them decides where they go.
        return;
      }
      all = new ArrayList<>(queue);
      queue.clear();
      queuedBytes = 0;
    } finally {
      lock.unlock();
    }
    refuse(all, new UnavailableException(reason, sentence));
  }

  private boolean haveCome() {
    return queue.size() >= awaited || queuedBytes >= MAX_BATCH_BYTES;
  }

  /** The next entry; empty when nothing is queued, and then none is in flight. */
  private List<Item> take() {
    turn++;
    if (awaited > 0) {
      returning.waited(haveCome());
      awaited = 0;
    }
    List<Item> batch = new ArrayList<>();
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

  private void send(List<Item> batch) {
    long began = System.nanoTime();
    if (!leads.getAsBoolean()) {
      next(0, 0);
      refuse(batch, notLeader());
      return;
    }
    stamps.get()
        .thenCompose(stamp -> append.apply(BatchFrame.encode(stamp, batch.stream().map(Item::proposal).toList())))
        .whenComplete((reply, failure) -> executor.execute(() -> {
          long took = System.nanoTime() - began;
          int expected = expected(reply == null ? 0 : batch.size());
          try {
            answer(batch, reply, failure);
          } finally {
            // Behind the callers just answered: some come back at once.
            executor.execute(() -> next(expected, took));
          }
        }));
  }

  private int expected(int answered) {
    lock.lock();
    try {
      return Math.min(returning.expected(answered, queue.size()), MAX_PROPOSALS);
    } finally {
      lock.unlock();
    }
  }

  /** After an entry: starts the next one, or has it wait until so many proposals are there, no longer than that entry took. */
  private void next(int expected, long nanos) {
    long after;
    boolean waits;
    lock.lock();
    try {
      after = turn;
      // The first to come when nothing is in flight goes at once anyway.
      waits = !held && expected > Math.max(queue.size(), 1) && queuedBytes < MAX_BATCH_BYTES;
      awaited = waits ? expected : 0;
    } finally {
      lock.unlock();
    }
    if (waits) {
      later.accept(() -> start(after), Duration.ofNanos(Math.min(nanos, LONGEST_WAIT.toNanos())));
    } else {
      start(after);
    }
  }

  /** Starts the next entry unless there has been one since {@code after}. */
  private void start(long after) {
    List<Item> batch = List.of();
    CompletableFuture<@Nullable Void> waiting = null;
    lock.lock();
    try {
      if (turn != after) {
        return;
      }
      if (held) {
        inFlight = false;
        waiting = idle;
        idle = null;
      } else {
        batch = take();
      }
    } finally {
      lock.unlock();
    }
    if (!batch.isEmpty()) {
      List<Item> next = batch;
      if (leads.getAsBoolean()) {
        send(next);
      } else {
        // Not by recursion: there may be many batches to refuse.
        executor.execute(() -> send(next));
      }
    }
    if (waiting != null) {
      CompletableFuture<@Nullable Void> holder = waiting;
      executor.execute(() -> holder.complete(null));
    }
  }

  private void answer(List<Item> batch, byte @Nullable [] reply, @Nullable Throwable error) {
    if (reply == null) {
      Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
      boolean unknown = !(cause instanceof AppendFailure failure) || failure.unknown();
      String why = String.valueOf(cause == null ? null : cause.getMessage());
      refuse(batch, new UnavailableException(unknown ? Reason.UNKNOWN_OUTCOME : Reason.NOT_LEADER, unknown,
          "the leader did not get the entry committed: " + why));
      return;
    }
    List<byte[]> outcomes = BatchFrame.outcomes(reply);
    if (outcomes.size() != batch.size()) {
      // A node that is about to end answers so.
      refuse(batch, new UnavailableException(Reason.UNKNOWN_OUTCOME, true, "the store of this node is broken"));
      return;
    }
    for (int i = 0; i < outcomes.size(); i++) {
      batch.get(i).outcome.complete(outcomes.get(i));
    }
  }

  private void refuse(List<Item> batch, UnavailableException why) {
    executor.execute(() -> batch.forEach(item -> item.outcome.completeExceptionally(why)));
  }

  private static UnavailableException notLeader() {
    return new UnavailableException(Reason.NOT_LEADER, "this node does not lead");
  }
}
