package io.spike.client;

import io.spike.api.Backoff;
import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.Reason;
import java.time.Duration;
import java.util.UUID;

/** Keeps one watch open for the secrets in a cache, and replaces it when secrets are added. Runs until the cache is closed. */
final class CacheWatcher implements Runnable {

  private static final System.Logger LOG = System.getLogger(SecretCache.class.getName());
  /** The least time between two watches, and the time between two searches for values to wipe. */
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Backoff BACKOFF = Backoff.of(TICK, Duration.ofSeconds(5)).withJitter(1, 1.25);

  private final RetryingCaller caller;
  private final CacheEntries entries;
  private final Duration interval;
  private final String id = UUID.randomUUID().toString();
  private volatile boolean warnedOfRejection;

  CacheWatcher(RetryingCaller caller, CacheEntries entries, CacheSettings settings) {
    this.caller = caller;
    this.entries = entries;
    this.interval = settings.confirmationInterval();
  }

  @Override
  public void run() {
    try {
      long failures = 0;
      for (CacheEntries.Watched watched; (watched = entries.awaitEntries()) != null;) {
        long start = System.nanoTime();
        Connection connection = new Connection(watched);
        supervise(connection);
        failures = connection.received ? 0 : failures + 1;
        Thread.sleep(failures == 0 ? TICK.minusNanos(System.nanoTime() - start) : BACKOFF.delay(failures - 1));
        entries.removeUnusable();
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for a first line before replacing a watch, because a cache that keeps growing would otherwise never get one. */
  private void supervise(Connection connection) throws InterruptedException {
    Thread receiver = Thread.ofVirtual().name("spike-cache-watch").start(connection::receive);
    try {
      while (!receiver.join(TICK) && !(connection.received && entries.needsNewWatch())) {
        entries.removeUnusable();
      }
    } finally {
      receiver.interrupt();
    }
  }

  /** One request. */
  private final class Connection {

    private final CacheEntries.Watched watched;
    private volatile long sentAt;
    private volatile boolean received;

    Connection(CacheEntries.Watched watched) {
      this.watched = watched;
    }

    void receive() {
      try {
        CacheWatchCall.run(caller, new CacheWatchRequest(id, interval.toMillis(), watched.positions()),
            () -> sentAt = System.nanoTime(), this::onLine);
      } catch (RuntimeException e) {
        if (!received && !Thread.currentThread().isInterrupted())
          onFailure(e);
      }
    }

    private void onFailure(RuntimeException failure) {
      if (failure instanceof SpikeException e && e.isOutage()) {
        // A node that has too many watches still serves reads.
        if (e.reason() != Reason.OVERLOADED) {
          entries.onOutage(e);
          return;
        }
      } else {
        entries.clear();
      }
      if (!warnedOfRejection) {
        warnedOfRejection = true;
        LOG.log(System.Logger.Level.WARNING, "the cache cannot watch its secrets, so it will read them more often: "
            + (failure instanceof SpikeException ? failure.getMessage() : failure.getClass().getName()));
      }
    }

    private void onLine(CacheWatchLine line) {
      watched.apply(line, sentAt);
      received = true;
      warnedOfRejection = false;
    }
  }
}
