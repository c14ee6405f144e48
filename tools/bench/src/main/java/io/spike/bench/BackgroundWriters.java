package io.spike.bench;

import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Background writers that record when each write was acknowledged, to measure how long writes stall. Each write goes to
 * a new secret and is retried by the client until its deadline. Thread-safe.
 */
final class BackgroundWriters implements AutoCloseable {

  /** Writes to wait for, so that each leader is under load. */
  private static final int AWAITED_WRITES = 100;

  private final int writerCount;
  private final Duration writeInterval;
  private final SpikeClient client;
  private final BenchmarkSecrets secrets = new BenchmarkSecrets();
  private final ExecutorService writerThreads = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<Long> acknowledgementTimes = new ConcurrentLinkedQueue<>();
  private final AtomicLong acknowledgedCount = new AtomicLong();
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private volatile boolean stopping;

  /**
   * Creates the writers without starting them.
   *
   * @param writerCount the number of concurrent writers
   * @param writeInterval a writer's pause after each write
   */
  BackgroundWriters(Cluster cluster, SpikeClient client, int writerCount, Duration writeInterval) {
    cluster.removeOnClose(secrets);
    this.writerCount = writerCount;
    this.writeInterval = writeInterval;
    this.client = client;
  }

  /** Starts the writers. */
  void start() {
    for (int i = 0; i < writerCount; i++) {
      writerThreads.execute(() -> {
        while (!stopping) {
          put();
          LockSupport.parkNanos(writeInterval.toNanos());
        }
      });
    }
  }

  /** Waits for more acknowledged writes; throws on timeout. */
  void awaitMoreWrites() throws BenchException, InterruptedException {
    long before = acknowledgedCount.get();
    ClusterHealth.await("puts are acknowledged", () -> acknowledgedCount.get() > before + AWAITED_WRITES);
  }

  private void put() {
    try {
      secrets.write(client);
      acknowledgementTimes.add(System.nanoTime());
      acknowledgedCount.incrementAndGet();
    } catch (RuntimeException e) {
      errors.add(String.valueOf(e.getMessage()));
    }
  }

  /** Acknowledged writes since the start. */
  long acknowledgedWrites() {
    return acknowledgedCount.get();
  }

  /** The errors of writes that were not acknowledged before their deadline. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /** Forgets the stalls before the latest acknowledgement. */
  void resetStallMeasurement() {
    // Keep acknowledgements that arrive meanwhile.
    long now = System.nanoTime();
    Long last = null;
    for (Long at; (at = acknowledgementTimes.peek()) != null && at < now;) {
      last = acknowledgementTimes.poll();
    }
    if (last != null)
      acknowledgementTimes.add(last);
  }

  /** The longest gap between two acknowledgements. */
  Duration maxWriteStall() {
    long max = 0;
    long last = Long.MAX_VALUE;
    for (long at : acknowledgementTimes.stream().mapToLong(Long::longValue).sorted().toArray()) {
      max = Math.max(max, last == Long.MAX_VALUE ? 0 : at - last);
      last = at;
    }
    return Duration.ofNanos(max);
  }

  /** Stops after the in-flight writes finish. */
  @Override
  public void close() {
    stopping = true;
    writerThreads.close();
  }
}
