package io.spike.bench;

import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The secrets of one run, {@code bench/<run>/<number>}. No two runs share a path. Thread-safe. */
final class BenchmarkSecrets {

  private static final int VALUE_BYTES = 256;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final String prefix = "bench/" + HexFormat.of().toHexDigits(new SecureRandom().nextLong()) + "/";
  private final AtomicLong lastNumber = new AtomicLong();
  /** Each write in progress holds a permit. */
  private final Semaphore writes = new Semaphore(Integer.MAX_VALUE);
  private volatile boolean stopped;

  void write(SpikeClient client) {
    blockIfStopped();
    writes.acquireUninterruptibly();
    try (SecretValues values = SecretValues
        .owning(Map.of("value", "x".repeat(VALUE_BYTES).getBytes(StandardCharsets.US_ASCII)))) {
      client.put(prefix + lastNumber.incrementAndGet(), values);
    } finally {
      writes.release();
    }
  }

  /** Only an exiting process gets here after {@link #stop}. A failure would let it report a spoiled measurement. */
  private void blockIfStopped() {
    while (stopped) {
      LockSupport.park();
    }
  }

  /** Blocks all further operations, and returns whether the writes in progress have finished. */
  boolean stop() {
    stopped = true;
    try {
      return writes.tryAcquire(Integer.MAX_VALUE, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  String prefix() {
    return prefix;
  }

  /** The highest number of a secret that may exist. */
  long attemptedCount() {
    return lastNumber.get();
  }
}
