package io.spike.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Combines concurrent writes into one Raft entry, for the batched Ratis baseline. Thread-safe. */
final class WriteBatcher implements RatisBaselineMode.Writer, AutoCloseable {

  private static final int MAX_BATCH_SIZE = 256;
  /** One batch in flight while the next fills. */
  private static final int MAX_IN_FLIGHT = 2;

  private record QueuedWrite(byte[] bytes, CompletableFuture<Boolean> result) {}

  private final BlockingQueue<QueuedWrite> queue = new LinkedBlockingQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  WriteBatcher(RatisBaselineMode.Writer delegate) {
    for (int i = 0; i < MAX_IN_FLIGHT; i++) {
      threads.add(Thread.ofPlatform().daemon().name("combiner-" + i).start(() -> drain(delegate)));
    }
  }

  @Override
  public boolean write(byte[] bytes) {
    QueuedWrite pending = new QueuedWrite(bytes, new CompletableFuture<>());
    queue.add(pending);
    return pending.result.join();
  }

  int queuedCount() {
    return queue.size();
  }

  private void drain(RatisBaselineMode.Writer delegate) {
    try {
      while (true) {
        List<QueuedWrite> batch = takeBatch();
        try {
          boolean acknowledged = delegate.write(concatenate(batch));
          batch.forEach(waiting -> waiting.result.complete(acknowledged));
        } catch (RuntimeException e) {
          batch.forEach(waiting -> waiting.result.completeExceptionally(e));
        }
      }
    } catch (InterruptedException _) {
      // Closed.
      return;
    }
  }

  /** Waits for a write, then takes all queued ones. Synchronized so that two threads do not split a batch. */
  private synchronized List<QueuedWrite> takeBatch() throws InterruptedException {
    List<QueuedWrite> batch = new ArrayList<>(List.of(queue.take()));
    queue.drainTo(batch, MAX_BATCH_SIZE - 1);
    return batch;
  }

  private static byte[] concatenate(List<QueuedWrite> batch) {
    byte[] all = new byte[batch.stream().mapToInt(waiting -> waiting.bytes.length).sum()];
    int at = 0;
    for (QueuedWrite waiting : batch) {
      System.arraycopy(waiting.bytes, 0, all, at, waiting.bytes.length);
      at += waiting.bytes.length;
    }
    return all;
  }

  /** Stops the threads. No write may be in progress. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
