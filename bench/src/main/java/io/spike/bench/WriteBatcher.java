package io.spike.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Combines concurrent writes into one batch. Thread-safe. */
final class WriteBatcher implements Baseline.Writer, AutoCloseable {

  private static final int MAX = 256;
  /** One batch in flight while the next fills. */
  private static final int MAX_IN_FLIGHT = 2;

  private record Waiting(byte[] bytes, CompletableFuture<Boolean> result) {}

  private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
  private final List<Thread> threads = new ArrayList<>();

  WriteBatcher(Baseline.Writer to) {
    for (int i = 0; i < MAX_IN_FLIGHT; i++) {
      threads.add(Thread.ofPlatform().daemon().name("combiner-" + i).start(() -> drain(to)));
    }
  }

  @Override
  public boolean write(byte[] bytes) {
    Waiting pending = new Waiting(bytes, new CompletableFuture<>());
    queue.add(pending);
    return pending.result.join();
  }

  int waiting() {
    return queue.size();
  }

  private void drain(Baseline.Writer to) {
    try {
      while (true) {
        List<Waiting> batch = next();
        try {
          boolean acknowledged = to.write(joined(batch));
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
  private synchronized List<Waiting> next() throws InterruptedException {
    List<Waiting> batch = new ArrayList<>(List.of(queue.take()));
    queue.drainTo(batch, MAX - 1);
    return batch;
  }

  private static byte[] joined(List<Waiting> batch) {
    byte[] all = new byte[batch.stream().mapToInt(waiting -> waiting.bytes.length).sum()];
    int at = 0;
    for (Waiting waiting : batch) {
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
