package io.spike.keeper;

import io.spike.api.Backoff;
import io.spike.api.KeeperState;
import io.spike.api.ShardStorage;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.store.crypto.Crypto;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a Keeper's root key shards on disk, so that they survive a power loss. Thread-safe.
 *
 * <p>One thread repeats a round: an empty Keeper loads the file, and a Keeper with shards saves them. Saving unchanged
 * shards again proves the sealer, repairs a lost or damaged file and moves it to the sealer's current key. A file that
 * does not open may be the only copy, so it stays until Nexus has sent the shard.
 */
final class EncryptedShards implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EncryptedShards.class);

  /**
   * How long things may take.
   *
   * @param timeout for one call of the sealer
   * @param startWait how long the Keeper's start waits for the first round, which then continues in the background
   * @param period between successful rounds
   */
  record Timing(Duration timeout, Duration startWait, Duration period, Backoff retry) {
    static final Timing DEFAULT = new Timing(Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofMinutes(5),
        Backoff.of(Duration.ofSeconds(1), Duration.ofSeconds(30)));
  }

  private final ShardFile file;
  private final HeldShards shards;
  private final Timing timing;
  private final Semaphore wakeUps = new Semaphore(0);
  private final CountDownLatch firstRound = new CountDownLatch(1);
  private final Thread worker;
  private volatile boolean closed;
  private volatile StorageReport lastRound;
  /** The hash of the file's plaintext; empty until this process has saved it. */
  private volatile byte[] savedHash = new byte[0];

  private EncryptedShards(SealerSettings settings, HeldShards shards, Timing timing) {
    this.file = new ShardFile(settings, timing.timeout);
    this.shards = shards;
    this.timing = timing;
    this.lastRound = file.mayExist()
        ? new StorageReport(ShardStorage.UNREADABLE, "the sealer has not responded yet")
        : StorageReport.PENDING;
    this.worker = Thread.ofPlatform().daemon().name("keeper-save").unstarted(this::run);
  }

  /** Loads saved shards into {@code shards}, now or as soon as the sealer can. */
  static EncryptedShards start(SealerSettings settings, HeldShards shards, Timing timing) {
    var encrypted = new EncryptedShards(settings, shards, timing);
    encrypted.worker.start();
    try {
      if (!encrypted.firstRound.await(timing.startWait.toNanos(), TimeUnit.NANOSECONDS)) {
        LOG.warn("the sealer has not responded yet; starting without waiting for it");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return encrypted;
  }

  /** Saves the current shards in the background, unless the file already holds them. */
  void save() {
    if (!isSaved()) {
      wakeUps.release();
    }
  }

  StorageReport report() {
    StorageReport last = lastRound;
    return last.state() == ShardStorage.SAVED && !isSaved() ? StorageReport.PENDING : last;
  }

  /** Whether shards have been saved since the start, even if the sealer has failed since. */
  boolean hasSaved() {
    return savedHash.length > 0;
  }

  private boolean isSaved() {
    byte[] plaintext = shards.encodeAll();
    byte[] hash = Crypto.sha256(plaintext);
    Crypto.wipe(plaintext);
    return MessageDigest.isEqual(hash, savedHash);
  }

  private void run() {
    int failures = 0;
    try {
      while (true) {
        StorageReport report = runRound();
        if (Thread.interrupted()) {
          return;
        }
        publish(report);
        firstRound.countDown();
        failures = lastRound.state().isFailure() ? failures + 1 : 0;
        Duration pause = failures == 0 ? timing.period : timing.retry.delay(failures - 1L);
        boolean woken = wakeUps.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
        if (woken) {
          wakeUps.drainPermits();
        }
        if (closed) {
          break;
        }
      }
      if (shards.state() != KeeperState.EMPTY && !isSaved()) {
        publish(runRound());
      }
    } catch (InterruptedException _) {
      LOG.debug("stopped saving the shards");
    }
  }

  private StorageReport runRound() {
    if (shards.state() == KeeperState.EMPTY && file.mayExist()) {
      try {
        load();
      } catch (IOException | RuntimeException e) {
        return new StorageReport(ShardStorage.UNREADABLE, String.valueOf(e.getMessage()));
      }
    }
    byte[] plaintext = shards.encodeAll();
    try {
      if (plaintext.length == 0) {
        file.probe();
        return StorageReport.PENDING;
      }
      file.write(plaintext);
      savedHash = Crypto.sha256(plaintext);
      return StorageReport.SAVED;
    } catch (IOException | RuntimeException e) {
      return new StorageReport(ShardStorage.FAILED, String.valueOf(e.getMessage()));
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  private void load() throws IOException {
    byte[] plaintext = file.read();
    try {
      if (shards.restoreIfEmpty(plaintext)) {
        LOG.info("loaded the encrypted shards from {}", file.path());
      }
    } finally {
      Crypto.wipe(plaintext);
    }
    lastRound = StorageReport.PENDING;
  }

  private void publish(StorageReport report) {
    StorageReport before = lastRound;
    lastRound = report;
    // Messages can differ in a request ID alone, so a lasting failure is logged once.
    if (report.state() == before.state() && firstRound.getCount() == 0) {
      return;
    }
    switch (report.state()) {
      case SAVED -> LOG.info("saved the encrypted shards to {} and read them back", file.path());
      case FAILED -> LOG.error("cannot save shards to {}: {}; they may not survive a restart. Retrying", file.path(),
          report.problem());
      case UNREADABLE -> LOG.error("cannot decrypt the shards in {}: {}; retrying, and keeping the file until Nexus "
          + "sends the shard", file.path(), report.problem());
      default -> LOG.info("the sealer works; there is no shard to save yet");
    }
  }

  /** Waits until the current shards are saved or saving has failed. */
  @Override
  public void close() {
    closed = true;
    wakeUps.release();
    if (shards.state() == KeeperState.EMPTY || isSaved()) {
      worker.interrupt();
    }
    try {
      worker.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    file.close();
  }
}
