package io.spike.bench.micro;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.files.FileTrees;
import io.spike.store.log.BatchFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Benchmarks the store's share of a put. One operation validates one encrypted proposal and applies it to RocksDB, each
 * for a new secret, 32 per Raft entry.
 *
 * <p>The entries are encrypted in advance and applied to a series of fresh stores, so that neither store size nor
 * allocation depends on the length of the run.
 */
@State(Scope.Benchmark)
public class PutBenchmark {

  private static final int BATCH_SIZE = 32;
  private static final int BATCHES = 256;
  /** Enough to fill the deduplication window; after that, each entry evicts as many requests as it adds. */
  private static final int WARM_UP_BATCHES = 32;
  private static final long DEDUPLICATION_WINDOW_NANOS = 20L * 60 * 1_000_000_000;
  private static final long BATCH_INTERVAL_NANOS = DEDUPLICATION_WINDOW_NANOS / (WARM_UP_BATCHES - 1);
  private static final int TENANT = 1;

  private final List<byte[]> batches = new ArrayList<>();
  private List<byte[]> initialEntries = List.of();
  private int nextBatch;

  @SuppressWarnings("NullAway.Init") // set by JMH's call of begin
  private Path directory;
  @SuppressWarnings("NullAway.Init") // likewise
  private InProcessStore inProcess;

  /** Encrypts everything. */
  @Setup(Level.Trial)
  public void begin() throws IOException {
    directory = Files.createTempDirectory("spike-puts-");
    inProcess = InProcessStore.create(directory, TENANT + 1);
    initialEntries = inProcess.initialEntries();
    for (int i = 0; i < BATCHES; i++) {
      long clock = InProcessStore.START_NANOS + i * BATCH_INTERVAL_NANOS;
      int from = i * BATCH_SIZE;
      batches.add(BatchFrame.encode(clock, IntStream.range(from, from + BATCH_SIZE)
          .mapToObj(number -> inProcess.encrypt(TENANT, "request-" + number, clock, Samples.put(number))).toList()));
    }
    fillDeduplicationWindow();
  }

  /** Starts a new store once all entries are applied. */
  @Setup(Level.Invocation)
  public void resetStoreIfExhausted() throws IOException {
    if (nextBatch == BATCHES) {
      end();
      inProcess = InProcessStore.create(directory, initialEntries);
      fillDeduplicationWindow();
    }
  }

  private void fillDeduplicationWindow() throws IOException {
    for (nextBatch = 0; nextBatch < WARM_UP_BATCHES; nextBatch++) {
      inProcess.applyOrThrow(batches.get(nextBatch));
    }
  }

  @Benchmark
  @OperationsPerInvocation(BATCH_SIZE)
  public byte[] put() throws IOException {
    return inProcess.apply(batches.get(nextBatch++));
  }

  /** Removes the store; every put must be in it. */
  @TearDown(Level.Trial)
  public void end() throws IOException {
    long written = inProcess.store().state().sequence();
    inProcess.close();
    FileTrees.delete(directory);
    if (written != initialEntries.size() + nextBatch * (long) BATCH_SIZE) {
      throw new IllegalStateException("some writes were rejected: the log ends at entry " + written);
    }
  }
}
