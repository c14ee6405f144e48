package io.spike.nexus.watch;

import io.spike.api.Position;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Serves watches of secrets and policies. Each watch reads the log at its caller's pace, so a slow one blocks no other.
 * The number of watches is limited. Thread-safe.
 */
public final class Watches implements AutoCloseable {

  /** The limits on concurrent watches per node, and per identity so that one cannot take them all. */
  private static final int MAX_WATCHES = 1000;
  private static final int MAX_PER_CALLER = 500;

  /** The most secrets whose metadata one watch decrypts to find expiries. */
  public static final int MAX_EXPIRING_SECRETS = 10_000;

  /** Wakeups are batched, because entries arrive by the thousand. */
  private static final Duration WAKEUP_DELAY = Duration.ofMillis(5);

  private final EventStore store;
  private final LogReader reader;
  private final MetadataReader metadata;
  private final int maxExpiringSecrets;
  private final DecryptedChangeCache changes;
  private final RunningTask notifier;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition logGrew = lock.newCondition();
  private final ConcurrencyLimiter limiter = new ConcurrencyLimiter("watches", MAX_WATCHES, MAX_PER_CALLER);
  private final Map<CacheKey, CacheWatch> cacheWatches = new ConcurrentHashMap<>();
  /** The sequence number up to which watches were woken; confined to the notifying thread. */
  private long notifiedUpTo;
  private boolean closed;

  /**
   * Creates the service.
   *
   * @param metadata not shared with requests, whose cached metadata a watch's scan would evict
   * @param maxExpiringSecrets normally {@link #MAX_EXPIRING_SECRETS}
   */
  public Watches(EventStore store, LogReader reader, MetadataReader metadata, int maxExpiringSecrets) {
    this.maxExpiringSecrets = maxExpiringSecrets;
    this.store = store;
    this.reader = reader;
    this.changes = new DecryptedChangeCache(store, metadata);
    this.metadata = metadata;
    this.notifier = PeriodicTask.of("watches", WAKEUP_DELAY, this::notifyWatches).start();
  }

  private record CacheKey(String caller, String id) {}

  /** Kinds of change that a caller must ask for, because released clients do not expect them. */
  public enum Include {
    METADATA, EXPIRY
  }

  /**
   * Starts a watch.
   *
   * @param path a secret or a folder, matched by whole segments; empty for all secrets and policies
   * @param from the position after which the watch starts; empty for the newest
   * @param since the time up to which the caller has already received expiries at {@code from}; empty for that entry's
   *     time
   * @return the watch, which the caller must close, with the position after which it starts
   */
  public Result<Watch> watch(Call call, String path, Optional<Position> from, Set<Include> include,
      Optional<Instant> since) throws Exception {
    // Also when resuming: under outdated permissions, the watch would skip events permanently.
    reader.catchUp(call.deadline());
    if (from.isPresent()) {
      reader.await(from.get(), call.deadline());
    }
    LogPosition currentPosition = store.state().position();
    LogPosition startPosition = from.map(position -> new LogPosition(position.epoch(), position.sequence()))
        .orElse(currentPosition);
    ExpirySchedule expiries = include.contains(Include.EXPIRY)
        ? new ExpirySchedule(store, metadata, call, path, maxExpiringSecrets,
            from.isEmpty()
                ? metadata.now()
                : Math.max(metadata.logTime(startPosition.sequence()), since.map(Clocks::nanos).orElse(0L)))
        : null;
    Watch watch = new Watch(this, store, changes, call, path, startPosition.sequence(),
        include.contains(Include.METADATA),
        expiries);
    watch.requireTenantAvailable();
    if (from.isPresent()) {
      watch.resumeFrom(metadata.logTime(startPosition.sequence()));
    }
    limiter.acquire(call.principal().toString());
    try {
      watch.loadExpiries();
    } catch (Failure | RuntimeException e) {
      watch.close();
      throw e;
    }
    return new Result<>(watch, startPosition);
  }

  /**
   * Starts a watch of the secrets in a client's cache. It ends the caller's earlier one with the same ID, whose closed
   * connection this node would notice only when it next writes to it.
   *
   * @param secrets the position at which the client read each path
   * @param interval the time between confirmations
   * @return the watch, which the caller must close
   */
  public Result<CacheWatch> watchCache(Call call, String id, Map<String, Position> secrets, Duration interval)
      throws Exception {
    CacheKey key = new CacheKey(call.principal().toString(), id);
    CacheWatch watch = new CacheWatch(this, store, changes, call, id, interval);
    reader.catchUp(call.deadline());
    CacheWatch replaced = cacheWatches.remove(key);
    if (replaced != null) {
      replaced.close();
      wake();
    }
    limiter.acquire(key.caller);
    cacheWatches.put(key, watch);
    try {
      LogState state = store.state();
      call.permissions().requireValidCredential();
      watch.load(secrets, state, metadata);
      return new Result<>(watch, state.position());
    } catch (Exception e) {
      watch.close();
      throw e;
    }
  }

  void release(String caller, String id, CacheWatch watch) {
    cacheWatches.remove(new CacheKey(caller, id), watch);
    releaseSlot(caller);
  }

  void releaseSlot(String caller) {
    limiter.release(caller);
  }

  /** Returns once this node knows every permission granted earlier through any node. */
  void catchUp() throws Exception {
    reader.catchUpNow(Call.deadlineFromNow());
  }

  /** Waits up to {@code nanos} for entries after {@code sequence}; returns false if the node is stopping. */
  boolean await(long sequence, long nanos) throws InterruptedException {
    return await(sequence, nanos, () -> false);
  }

  /** Also returns early if the watch was closed. */
  boolean await(long sequence, long nanos, BooleanSupplier isWatchClosed) throws InterruptedException {
    lock.lock();
    try {
      long left = nanos;
      while (!closed && !isWatchClosed.getAsBoolean() && left > 0 && store.state().sequence() <= sequence) {
        left = logGrew.awaitNanos(left);
      }
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /** One thread waits for the log, instead of one for each watch. */
  private Duration notifyWatches() throws Exception {
    Await.on(store.log().await(notifiedUpTo + 1));
    notifiedUpTo = store.state().sequence();
    wake();
    return WAKEUP_DELAY;
  }

  private void wake() {
    lock.lock();
    try {
      logGrew.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Ends all watches; their clients resume on other nodes. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      logGrew.signalAll();
    } finally {
      lock.unlock();
    }
    notifier.stop();
  }

  /** The heartbeat interval in nanoseconds; shorter than the idle timeouts of servers and proxies. */
  static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);
  /** The maximum duration of a watch in nanoseconds; the caller then authenticates again. */
  static final long MAX_DURATION_NANOS = TimeUnit.MINUTES.toNanos(5);
}
