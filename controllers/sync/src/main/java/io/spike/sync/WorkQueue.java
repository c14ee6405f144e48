package io.spike.sync;

import io.spike.api.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Processes each key on one thread at a time, and merges requests for a key that is already waiting. Each group of keys has its own
 * workers, so a group that blocks does not delay the others. Thread-safe.
 */
final class WorkQueue<K> implements AutoCloseable {

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final BooleanSupplier ALWAYS = () -> true;

  /**
   * The result of processing a key.
   *
   * @param retry whether to process it again with backoff
   * @param recheckAfter when to process it again at the latest; null for no limit
   */
  record Result(boolean retry, @Nullable Duration recheckAfter) {}

  private static final class Entry {
    boolean running;
    /** Whether to process the key again once the current run ends. */
    @Nullable
    BooleanSupplier rerunIf;
    long failures;
    @Nullable
    Future<?> timer;
  }

  private final class Group {
    final SequencedSet<K> waiting = new LinkedHashSet<>();
    int workers;
  }

  private final Function<K, Result> processor;
  private final Function<K, String> groupName;
  private final int workersPerGroup;
  private final Backoff backoff;
  private final Map<K, Entry> entries = new HashMap<>();
  private final Map<String, Group> groups = new HashMap<>();
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().factory());
  private boolean closed;

  /** @param processor reports failures in its result */
  WorkQueue(Function<K, Result> processor, Function<K, String> groupName, int workersPerGroup, Backoff backoff) {
    this.processor = processor;
    this.groupName = groupName;
    this.workersPerGroup = workersPerGroup;
    this.backoff = backoff;
    timers.setRemoveOnCancelPolicy(true);
  }

  /** Processes the key as soon as possible, even if it is backing off. */
  void add(K key) {
    addIf(key, ALWAYS);
  }

  /** Like {@link #add}. If the key is being processed, the condition is evaluated afterwards. */
  @SuppressWarnings("ReferenceEquality")
  synchronized void addIf(K key, BooleanSupplier condition) {
    Entry entry = entries.get(key);
    if (entry != null && entry.running) {
      entry.rerunIf = entry.rerunIf == ALWAYS ? ALWAYS : condition;
    } else if (!closed && condition.getAsBoolean()) {
      entries.computeIfAbsent(key, _ -> new Entry());
      Group group = groups.computeIfAbsent(groupName.apply(key), _ -> new Group());
      if (group.waiting.add(key) && group.workers < workersPerGroup) {
        group.workers++;
        workers.execute(() -> work(group));
      }
    }
  }

  synchronized boolean isBackingOff(K key) {
    Entry entry = entries.get(key);
    return entry != null && entry.failures > 0;
  }

  /** Ends the backoff of the matching keys. */
  synchronized void retryNow(Predicate<K> matches) {
    List.copyOf(entries.keySet()).stream().filter(matches).filter(this::isBackingOff).forEach(this::add);
  }

  private void work(Group group) {
    for (K key; (key = takeNextKey(group)) != null;) {
      finish(key, processor.apply(key));
    }
  }

  private synchronized @Nullable K takeNextKey(Group group) {
    if (closed || group.waiting.isEmpty()) {
      group.workers--;
      return null;
    }
    K key = group.waiting.removeFirst();
    Entry entry = entries.computeIfAbsent(key, _ -> new Entry());
    entry.running = true;
    if (entry.timer != null) {
      entry.timer.cancel(false);
    }
    return key;
  }

  private synchronized void finish(K key, Result result) {
    Entry entry = entries.remove(key);
    if (closed || entry == null) {
      return;
    }
    Duration delay = result.recheckAfter();
    if (result.retry()) {
      Duration retry = backoff.delay(entry.failures);
      delay = delay != null && delay.compareTo(retry) < 0 ? delay : retry;
    }
    if (delay != null) {
      Entry next = new Entry();
      next.failures = result.retry() ? entry.failures + 1 : 0;
      next.timer = timers.schedule(() -> add(key), delay.toMillis() + 1, TimeUnit.MILLISECONDS);
      entries.put(key, next);
    }
    if (entry.rerunIf != null) {
      addIf(key, entry.rerunIf);
    }
  }

  /** Interrupts the workers and waits briefly for them. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    timers.shutdownNow();
    workers.shutdownNow();
    try {
      var _ = workers.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
