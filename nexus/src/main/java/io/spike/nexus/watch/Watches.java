package io.spike.nexus.watch;

import io.spike.api.Position;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.Reader;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets callers watch secrets and policies. Each watch reads the log by itself, at the pace of its caller, so that a slow one holds up
 * nobody else; there is a bound on how many there are. Thread-safe.
 */
public final class Watches implements AutoCloseable {

  /** On one node, at a time; and of one identity, so that it does not take all. */
  private static final int MAX = 1000;
  private static final int MAX_PER_CALLER = 500;

  /** Entries come by the thousand; nobody is woken for each. */
  private static final Duration GATHERED = Duration.ofMillis(5);

  private final EventStore store;
  private final Reader reader;
  private final MetadataReader metadata;
  private final OpenedChanges changes;
  private final RunningTask telling;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition grown = lock.newCondition();
  private final ConcurrencyLimiter places = new ConcurrencyLimiter("watches", MAX, MAX_PER_CALLER);
  /** The sequence up to which watches were woken; the telling thread's own. */
  private long told;
  private boolean closed;

  /** Of this store. */
  public Watches(EventStore store, Reader reader, MetadataReader metadata) {
    this.store = store;
    this.reader = reader;
    this.changes = new OpenedChanges(store, metadata);
    this.metadata = metadata;
    this.telling = PeriodicTask.of("watches", GATHERED, this::tell).start();
  }

  /** Kinds of change that a caller must ask for, because released clients do not expect them. */
  public enum Include {
    METADATA, EXPIRY
  }

  /**
   * Begins to watch.
   *
   * @param path of a secret, or of a folder of them, by whole segments; empty for all secrets, and policies
   * @param from a position of this log, behind which the watch begins; empty for the newest
   * @param since the time up to which the caller has the expiries at {@code from}; empty for the time of that entry
   * @return to be closed, at the position that it begins behind
   */
  public Result<Watch> watch(Call call, String path, Optional<Position> from, Set<Include> include,
      Optional<Instant> since) throws Exception {
    if (from.isPresent()) {
      reader.await(from.get(), call.deadline());
    } else {
      reader.confirm(call.deadline());
    }
    LogPosition newest = store.state().position();
    LogPosition begin = from.map(position -> new LogPosition(position.epoch(), position.sequence())).orElse(newest);
    String scope = call.principal().scope().map(Scope::root).orElse("");
    ExpirySchedule expiries = include.contains(Include.EXPIRY)
        ? new ExpirySchedule(store, metadata, path.startsWith(scope) ? path : scope,
            secret -> Watch.covers(path, secret),
            from.isEmpty()
                ? metadata.now()
                : Math.max(metadata.logTime(begin.sequence()), since.map(Clocks::nanos).orElse(0L)))
        : null;
    Watch watch = new Watch(this, store, changes, call, path, begin.sequence(), include.contains(Include.METADATA),
        expiries);
    watch.requireTelling();
    places.take(call.principal().toString());
    return new Result<>(watch, begin);
  }

  /** A watch of {@code caller} has ended. */
  void ended(String caller) {
    places.leave(caller);
  }

  /** Returns once this node knows of every right that was granted anywhere before. */
  void confirm() throws Exception {
    reader.confirm(Call.deadlineFromNow());
  }

  /** Waits for entries behind {@code sequence}, {@code nanos} at most; false where the node stops. */
  boolean await(long sequence, long nanos) throws InterruptedException {
    lock.lock();
    try {
      long left = nanos;
      while (!closed && left > 0 && store.state().sequence() <= sequence) {
        left = grown.awaitNanos(left);
      }
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /** One thread waits for the log, instead of one for each watch. */
  private Duration tell() throws Exception {
    Await.on(store.await(told + 1));
    told = store.state().sequence();
    wake();
    return GATHERED;
  }

  private void wake() {
    lock.lock();
    try {
      grown.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Ends all watches, whose callers go on elsewhere. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      grown.signalAll();
    } finally {
      lock.unlock();
    }
    telling.stop();
  }

  /** The longest that one waits without a word, nanoseconds: shorter than servers and proxies take for a dead connection. */
  static final long SILENCE = TimeUnit.SECONDS.toNanos(10);
  /** The longest that a watch lasts, nanoseconds; its caller shows its certificate again then. */
  static final long LIFE = TimeUnit.MINUTES.toNanos(5);
}
