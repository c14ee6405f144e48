package io.spike.bench;

import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The secrets of one run, {@code bench/<run>/<number>}, each with one printable value. Path and value derive from the
 * number, so reads can be verified. No two runs share a path. Thread-safe.
 */
final class BenchmarkSecrets {

  private static final byte[] ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
      .getBytes(StandardCharsets.US_ASCII);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final int valueBytes;
  private final String prefix;
  private final long seed;
  private final AtomicLong lastNumber = new AtomicLong();
  /** Numbers whose write has an unknown outcome. */
  private final Set<Long> unacknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicLong policyCount = new AtomicLong();
  /** Each write in progress holds a permit. */
  private final Semaphore writes = new Semaphore(Integer.MAX_VALUE);
  private volatile boolean stopped;
  private volatile long readableCount;

  BenchmarkSecrets(int valueBytes) {
    this("", valueBytes);
  }

  /** An empty set, for a tenant whose paths start with {@code root}. */
  BenchmarkSecrets(String root, int valueBytes) {
    SecureRandom random = new SecureRandom();
    byte[] runId = new byte[6];
    random.nextBytes(runId);
    this.valueBytes = valueBytes;
    this.prefix = root + "bench/" + HexFormat.of().formatHex(runId) + "/";
    this.seed = random.nextLong();
  }

  void write(SecretAccess access) throws IOException, BenchException {
    beginWrite();
    long number = lastNumber.incrementAndGet();
    try (SecretValues values = SecretValues.owning(Map.of(SecretAccess.VALUE_KEY, content(number)))) {
      access.put(prefix + number, values);
    } catch (IOException | BenchException | RuntimeException e) {
      unacknowledged.add(number);
      throw e;
    } finally {
      writes.release();
    }
  }

  /** Lets an identity read the secrets of benchmarks. Numbers start at 0. */
  void writePolicy(SpikeClient client, long number, String idPattern) {
    beginWrite();
    try {
      policyCount.accumulateAndGet(number + 1, Math::max);
      client.putPolicy(new PutPolicyRequest(policyPrefix() + number, idPattern, "^bench/.*$", List.of("read"),
          OptionalLong.empty()));
    } finally {
      writes.release();
    }
  }

  private void beginWrite() {
    blockIfStopped();
    writes.acquireUninterruptibly();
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

  String policyPrefix() {
    return prefix.replace('/', '-');
  }

  long policyCount() {
    return policyCount.get();
  }

  /**
   * Chooses the secrets that {@link #read} picks from: the first {@code max} written ones, or all if there are fewer.
   * No write may be in progress.
   */
  void freezeReadSet(int max) {
    readableCount = Math.min(lastNumber.get(), (long) max + unacknowledged.size());
  }

  /** Reads a random secret written before {@link #freezeReadSet}; throws if its content is wrong. */
  void read(SecretAccess access) throws IOException, BenchException {
    blockIfStopped();
    long number = randomReadableNumber();
    // The value needs no JSON escaping, so skip the cost of decoding.
    if (!new String(access.get(prefix + number), StandardCharsets.ISO_8859_1)
        .contains(new String(content(number), StandardCharsets.ISO_8859_1)))
      throw new IllegalStateException("a read returned a different value than was written");
  }

  /** Lists all paths; throws when some of ours are missing. */
  void list(SpikeClient client) {
    blockIfStopped();
    List<String> paths = client.list();
    if (paths.size() < readableCount)
      throw new IllegalStateException("a list of " + paths.size() + " paths is missing some that were written");
  }

  private long randomReadableNumber() {
    long number;
    do {
      number = ThreadLocalRandom.current().nextLong(readableCount) + 1;
    } while (unacknowledged.contains(number));
    return number;
  }

  /** The number of confirmed writes. */
  long acknowledgedCount() {
    return lastNumber.get() - unacknowledged.size();
  }

  /** SplitMix64, whose cost is negligible compared with TLS. */
  private byte[] content(long number) {
    byte[] bytes = new byte[valueBytes];
    long state = seed ^ number * 0x9E3779B97F4A7C15L;
    for (int i = 0; i < valueBytes; i++) {
      state += 0x9E3779B97F4A7C15L;
      long mixed = (state ^ state >>> 30) * 0xBF58476D1CE4E5B9L;
      mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
      bytes[i] = ALPHABET[(int) (mixed >>> 58)];
    }
    return bytes;
  }
}
