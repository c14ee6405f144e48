package io.spike.store.projection;

import io.spike.api.Backoff;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.projection.ProjectionProgress.State;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds log entries to one projection (state derived from the log, such as the audit index), on a dedicated thread that
 * runs from {@link #start()} to {@link #close()}.
 */
final class ProjectionFeed implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ProjectionFeed.class);
  /** Entries per batch: enough to amortize a disk write, few enough to fit in memory. */
  private static final int MAX_BATCH_SIZE = 1000;
  private static final Duration SEALED_PAUSE = Duration.ofSeconds(1);
  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(30));
  /** How long closing waits for a projection that ignores the interrupt. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final LogStore log;
  private final Projection projection;
  private final Thread thread;
  /** Ends a pause. */
  private final Semaphore wake = new Semaphore(0);
  /** Number of rebuilds requested. */
  private final AtomicLong rebuildsRequested = new AtomicLong();
  private volatile boolean closed;
  private volatile Progress progress;

  /** Number of rebuilds done. This and the following fields are used only by the feed thread. */
  private long rebuildsDone;
  private long retries;
  /** The entry at the projection's position; null at the start, and while the log does not have it yet. */
  private @Nullable Entry lastDelivered;

  /** @param target the position at which the projection has everything that existed when it started */
  private record Progress(State state, long position, long target, String error) {}

  ProjectionFeed(LogStore log, Projection projection) {
    this.log = log;
    this.projection = projection;
    long position = projection.position();
    this.progress = new Progress(State.BUILDING, position, log.state().sequence(), "");
    this.lastDelivered = log.entry(position).orElse(null);
    this.thread = Thread.ofPlatform().daemon().name("projection-" + projection.name()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  String name() {
    return projection.name();
  }

  ProjectionProgress progress() {
    Progress now = progress;
    return new ProjectionProgress(projection.name(), now.state, now.position,
        Math.max(0, log.state().sequence() - now.position), now.error);
  }

  /** Requests an asynchronous rebuild. */
  void rebuild() {
    rebuildsRequested.incrementAndGet();
    wake.release();
  }

  /** Makes the feed recheck the log, which was replaced by another log or by a newer state of the same one. */
  void onLogReplaced() {
    wake.release();
  }

  private void run() {
    try {
      while (!closed) {
        wake.drainPermits();
        step();
      }
    } catch (InterruptedException _) {
      LOG.debug("projection {} stopped", name());
    }
  }

  /** Delivers one batch, or pauses. */
  private void step() throws InterruptedException {
    try {
      long position = projection.position();
      long newest = log.state().sequence();
      List<StoredEntry> next = position < newest
          ? log.readEntries(position + 1, newest, MAX_BATCH_SIZE)
          : List.of();
      // Checked after reading, since the log may be replaced at any time.
      if (rebuildsRequested.get() != rebuildsDone || !matchesCurrentLog()) {
        restart();
      } else if (next.isEmpty()) {
        recordProgress(position);
        log.await(position + 1).thenRun(wake::release);
        wake.acquire();
      } else {
        projection.apply(next);
        lastDelivered = next.getLast().entry();
        recordProgress(projection.position());
      }
    } catch (SealedException _) {
      progress = new Progress(State.SEALED, progress.position, progress.target, "");
      pause(SEALED_PAUSE);
    } catch (RuntimeException | Error e) {
      // Errors too: the thread would otherwise die unnoticed.
      recordFailure(e);
      pause(BACKOFF.delay(retries++));
    }
  }

  /** Whether the log's entry at the projection's position is the one that the projection received. */
  private boolean matchesCurrentLog() {
    Entry known = lastDelivered;
    return known == null || log.entryBytes(known.header().sequence())
        .map(stored -> Arrays.equals(stored, EntryCodec.encode(known)))
        .orElseGet(() -> known.header().sequence() <= log.storage().packedUpTo());
  }

  private void restart() {
    long now = rebuildsRequested.get();
    LogState state = log.state();
    Optional<Entry> newest = log.entry(state.sequence());
    progress = new Progress(State.BUILDING, 0, state.sequence(), "");
    projection.rebuild(state);
    lastDelivered = newest.filter(entry -> entry.header().sequence() == projection.position()).orElse(null);
    rebuildsDone = now;
  }

  private void recordProgress(long position) {
    Progress before = progress;
    if (before.state == State.FAILED) {
      LOG.info("projection {} resumed at entry {}", name(), position);
    }
    retries = 0;
    progress = new Progress(position < before.target ? State.BUILDING : State.FOLLOWING, position, before.target, "");
  }

  private void recordFailure(Throwable e) {
    Progress before = progress;
    if (before.state != State.FAILED && !closed) {
      LOG.error("projection {} failed after entry {} and will retry; other work is not blocked", name(),
          before.position, e);
    }
    progress = new Progress(State.FAILED, before.position, before.target, String.valueOf(e));
  }

  private void pause(Duration timeout) throws InterruptedException {
    if (!closed && wake.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      LOG.debug("projection {} woke up", name());
    }
  }

  /** Ends the thread; the projection stays as it is. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    try {
      if (!thread.join(CLOSE_TIMEOUT)) {
        LOG.warn("projection {} did not stop; no longer waiting for it", name());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
