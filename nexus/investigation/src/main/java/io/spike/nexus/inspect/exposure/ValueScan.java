package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.value.ValueTable;
import io.spike.store.entry.Header;
import io.spike.store.log.LogReads;
import io.spike.store.log.LogReads.StoredValue;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Reads many values in log order, and decrypts and hashes them in parallel. Thread-safe. */
record ValueScan(LogReads log, ValueFingerprints fingerprints) {

  private static final int MAX_BATCH_VALUES = 1024;
  private static final int MAX_BATCH_BYTES = 1 << 20;
  /** The densest value of the largest size needs tens of megabytes while it is hashed. */
  private static final long HEAP_PER_THREAD = 256L << 20;
  private static final int THREADS = threadCount(Runtime.getRuntime());
  /** Shared by all scans. Platform threads are preempted, and occupy none of the carriers on which requests run. */
  private static final Executor WORKERS = Executors.newFixedThreadPool(THREADS,
      Thread.ofPlatform().daemon().name("value-scan-", 0).factory());

  record Scanned(Header header, ValueTable.Postings postings) {}

  private static int threadCount(Runtime runtime) {
    int processors = runtime.availableProcessors();
    return Math.clamp(runtime.maxMemory() / HEAP_PER_THREAD, 1, Math.clamp(processors / 2, Math.min(processors, 2), 4));
  }

  /** Gives the values of ascending entries in that order and on the calling thread, without those that were removed. */
  void forEach(long[] sequences, Consumer<Scanned> action) {
    Queue<CompletableFuture<List<Scanned>>> running = new ArrayDeque<>();
    for (int next = 0; next < sequences.length;) {
      LogReads.ValueBatch batch = log.readValues(
          Arrays.copyOfRange(sequences, next, Math.min(sequences.length, next + MAX_BATCH_VALUES)), MAX_BATCH_BYTES);
      next += batch.entries();
      running.add(CompletableFuture.supplyAsync(() -> batch.values().stream().map(this::scan).toList(), WORKERS));
      // Bounds the memory, and how long another tenant's scan waits for its turn.
      if (running.size() > THREADS + 1) {
        await(running.remove()).forEach(action);
      }
    }
    running.forEach(batch -> await(batch).forEach(action));
  }

  private Scanned scan(StoredValue value) {
    return new Scanned(value.header(), new ValueTable.Postings(fingerprints.of(value)));
  }

  private static List<Scanned> await(CompletableFuture<List<Scanned>> batch) {
    try {
      return batch.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
