package io.spike.chaos.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Concurrent callers that write in a loop. Each put has a unique path, so a duplicate shows as version 2.
 * Records which puts were acknowledged and when. The client retries a put with the same request ID until its deadline,
 * as in production. Thread-safe.
 */
public final class PutLoad implements AutoCloseable {

  private static final String NAME = "value";
  private static final int CHECKERS = 16;

  private record Acknowledged(String path, long nanos) {}

  private final SpikeClient client;
  private final String prefix;
  private final Duration pause;
  private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
  private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final AtomicLong counter = new AtomicLong();
  private final AtomicLong done = new AtomicLong();
  private volatile boolean stopping;

  private PutLoad(SpikeClient client, String prefix, Duration pause) {
    this.client = client;
    this.prefix = prefix;
    this.pause = pause;
  }

  /**
   * Starts the callers.
   *
   * @param prefix the prefix of all paths, which no other load may use
   * @param pause how long each caller waits after a put
   */
  public static PutLoad start(SpikeClient client, String prefix, int callers, Duration pause) {
    PutLoad load = new PutLoad(client, prefix, pause);
    for (int i = 0; i < callers; i++) {
      load.callers.execute(load::putUntilStopped);
    }
    return load;
  }

  /** How many puts were acknowledged so far. */
  public long count() {
    return done.get();
  }

  /** The error messages of failed puts. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** The longest time without an acknowledgement that ended after {@code since}, a {@link System#nanoTime()}. */
  public Duration longestGap(long since) {
    long longest = 0;
    long last = Long.MIN_VALUE;
    for (long nanos : acknowledged.stream().mapToLong(Acknowledged::nanos).sorted().toArray()) {
      if (last != Long.MIN_VALUE && nanos > since)
        longest = Math.max(longest, nanos - last);
      last = nanos;
    }
    return Duration.ofNanos(longest);
  }

  /** Stops the callers, and waits for puts in flight. */
  @Override
  public void close() {
    stopping = true;
    callers.close();
  }

  /** Asserts that every acknowledged put is stored exactly once. Call it after {@link #close}. */
  public void verify() throws InterruptedException {
    verify(client);
  }

  /** Like {@link #verify()}, but reads through another client. */
  public void verify(SpikeClient reader) throws InterruptedException {
    List<Future<?>> checks = new ArrayList<>();
    try (ExecutorService checkers = Executors.newFixedThreadPool(CHECKERS, Thread.ofVirtual().factory())) {
      for (Acknowledged put : acknowledged) {
        checks.add(checkers.submit(() -> verify(reader, put.path)));
      }
    }
    for (Future<?> check : checks) {
      try {
        check.get();
      } catch (ExecutionException e) {
        throw new AssertionError(String.valueOf(e.getCause()), e.getCause());
      }
    }
  }

  private static void verify(SpikeClient reader, String path) {
    try (SecretValues values = reader.get(path)) {
      assertThat(values).as(path).isNotNull().extracting(found -> found.text(NAME)).isEqualTo(valueOf(path));
    }
    SecretMetadataAnswer metadata = reader.metadata(path, 0);
    assertThat(metadata.versions().keySet()).as("versions of %s", path).containsExactly(1L);
  }

  private void putUntilStopped() {
    while (!stopping) {
      String path = prefix + counter.incrementAndGet();
      try (SecretValues values = SecretValues.of(Map.of(NAME, valueOf(path)))) {
        client.put(path, values);
        acknowledged.add(new Acknowledged(path, System.nanoTime()));
        done.incrementAndGet();
      } catch (SpikeException e) {
        failures.add(path + ": " + e.getMessage());
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  private static String valueOf(String path) {
    return "value of " + path;
  }
}
