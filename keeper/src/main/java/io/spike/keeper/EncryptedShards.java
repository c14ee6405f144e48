package io.spike.keeper;

import io.spike.api.Backoff;
import io.spike.api.KeeperState;
import io.spike.api.ShardStorage;
import io.spike.keeper.sealer.KeyFileWatch;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.store.crypto.Crypto;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a Keeper's root key shards on disk, so that they survive a power loss. Thread-safe.
 *
 * <p>One thread repeats a round: an empty Keeper loads the file, and a Keeper with shards saves them. Saving unchanged
 * shards again proves the sealer, repairs a lost or damaged file and moves it to the sealer's current key. A file that
 * does not open may be the only copy, so it stays until Nexus has sent the shard.
 *
 * <p>Each report asks for a round too, which writes only if the file has changed or, with a key file, does not open.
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

  /** A round that reports wait for. They share its deadline, so that a hanging disk does not delay each of them. */
  private record Check(CountDownLatch done, long deadlineNanos) {}

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);

  private final ShardFile file;
  private final @Nullable KeyFileWatch keyFile;
  private final AtomicReference<@Nullable Check> requestedCheck = new AtomicReference<>();
  private final HeldShards shards;
  private final Timing timing;
  private final Semaphore wakeUps = new Semaphore(0);
  private final CountDownLatch firstRound = new CountDownLatch(1);
  private final Thread worker;
  private volatile boolean closed;
  private volatile StorageReport lastRound;
  /** The hash of the file's plaintext; empty until this process has saved it. */
  private volatile byte[] savedHash = new byte[0];
  private long lastWriteNanos;

  private EncryptedShards(SealerSettings settings, HeldShards shards, Timing timing) {
    this.file = new ShardFile(settings, timing.timeout);
    this.keyFile = settings.current() instanceof SealerAddress.KeyFile key ? new KeyFileWatch(key.path()) : null;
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

  /** Checks the saved file first, and waits up to a second for that. */
  StorageReport report() {
    boolean isConfirmed = isSaved();
    if (isConfirmed && keyFile != null) {
      isConfirmed = awaitCheck();
    } else if (isConfirmed && lastRound.isOnDisk()) {
      // Other sealers can be slow: a long periodic round is no reason for doubt, and retries keep their backoff.
      awaitCheck();
    }
    StorageReport last = lastRound;
    return last.isOnDisk() && !isConfirmed ? StorageReport.PENDING : last;
  }

  private boolean awaitCheck() {
    Check fresh = new Check(new CountDownLatch(1), System.nanoTime() + CHECK_TIMEOUT.toNanos());
    Check check = Objects.requireNonNullElse(requestedCheck.compareAndExchange(null, fresh), fresh);
    wakeUps.release();
    try {
      return check.done.await(check.deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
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
        Check check = requestedCheck.getAndSet(null);
        StorageReport report = runRound();
        if (Thread.interrupted()) {
          return;
        }
        publish(report);
        firstRound.countDown();
        if (check != null) {
          check.done.countDown();
        }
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
      if (needsWrite()) {
        file.write(plaintext);
        savedHash = Crypto.sha256(plaintext);
        lastWriteNanos = System.nanoTime();
      }
      return keyFile == null
          ? StorageReport.SAVED
          : keyFile.findChange().map(change -> new StorageReport(ShardStorage.KEY_CHANGED, change))
              .orElse(StorageReport.SAVED);
    } catch (IOException | RuntimeException e) {
      return new StorageReport(ShardStorage.FAILED, String.valueOf(e.getMessage()));
    } finally {
      Crypto.wipe(plaintext);
    }
  }

  private boolean needsWrite() {
    if (!lastRound.isOnDisk() || !isSaved()) {
      return true;
    }
    if (!file.isIntact(/* decrypt= */ keyFile != null)) {
      LOG.warn("{} is missing or damaged, or its key has changed; saving the shards again", file.path());
      lastRound = StorageReport.PENDING;
      return true;
    }
    return System.nanoTime() - lastWriteNanos >= timing.period.toNanos();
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
      case KEY_CHANGED -> LOG.warn("{}; restart this Keeper while the cluster is unsealed, or put the old key back",
          report.problem());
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
    // The key may have been replaced just before this restart.
    boolean isPending = report().state() == ShardStorage.PENDING;
    closed = true;
    wakeUps.release();
    if (shards.state() == KeeperState.EMPTY || (isSaved() && !isPending)) {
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
