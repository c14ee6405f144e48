package io.spike.client;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.Position;
import io.spike.api.SecretValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link SecretCache}, and the rules for serving it. An entry's age counts from when the request that
 * confirmed it was sent, never from when a response arrived. Times are nanoseconds of a monotonic clock. Thread-safe.
 */
final class CacheEntries {

  /** A secret in use is read again after this, so that audit reports show that it is in use. */
  static final Duration MAX_AGE = Duration.ofMinutes(5);

  private static final System.Logger LOG = System.getLogger(SecretCache.class.getName());
  /** The space for paths in a watch request. */
  private static final int MAX_WATCH_BYTES = CacheWatchRequest.MAX_BYTES - 256;
  /** A position and punctuation. */
  private static final int WATCH_BYTES_PER_ENTRY = 32;
  private static final int ESCAPED_CHAR_BYTES = 6;
  /** Keeps the arithmetic on expiry times from overflowing. Every watch reports them again. */
  private static final long MAX_EXPIRY_MILLIS = TimeUnit.DAYS.toMillis(365);

  /** Reads the current version of a secret, linearizably. */
  @FunctionalInterface
  interface Reader {
    Version read(String path);
  }

  /** @param position that of the response; null if a proxy removed it, in which case the values cannot be cached */
  record Version(@Nullable SecretValues values, @Nullable Position position) {}

  private static final class Entry {
    final @Nullable SecretValues values;
    Position position;
    long readAt;
    long confirmedAt;
    @Nullable
    Long expiresAt;

    Entry(@Nullable SecretValues values, Position position, long readAt) {
      this.values = values;
      this.position = position;
      this.readAt = readAt;
      this.confirmedAt = readAt;
    }

    void confirm(long time) {
      if (time - confirmedAt > 0)
        confirmedAt = time;
    }
  }

  /** A read in flight. Each waiter gets its own copy of the values. */
  private static final class Read {
    final long startedAt;
    final List<CompletableFuture<@Nullable SecretValues>> waiters = new ArrayList<>();

    Read(long startedAt) {
      this.startedAt = startedAt;
    }
  }

  private final int maxEntries;
  private final long maxStalenessNanos;
  private final long maxOutageStalenessNanos;
  private final Reader reader;
  private final Executor executor;
  private final LongSupplier clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition addedOrClosed = lock.newCondition();
  /** Least recently used first. */
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
  /** The reads whose results may be cached. An invalidation removes its path's read, which may have preceded the change. */
  private final Map<String, Read> reads = new HashMap<>();
  private int watchBytes;
  private boolean hasUnwatched;
  private @Nullable SpikeException outage;
  private boolean warnedOfOutage;
  private boolean closed;

  /** @param executor runs reads, so that interrupting one caller does not fail the others */
  CacheEntries(CacheSettings settings, Reader reader, Executor executor, LongSupplier clock) {
    this.maxEntries = settings.maxEntries();
    this.maxStalenessNanos = settings.maxStaleness().toNanos();
    this.maxOutageStalenessNanos = settings.maxStaleness().plus(settings.serveDuringOutage()).toNanos();
    this.reader = reader;
    this.executor = executor;
    this.clock = clock;
  }

  /** Returns a copy of a secret's values, once they are available. */
  CompletableFuture<@Nullable SecretValues> get(String path) {
    CompletableFuture<@Nullable SecretValues> result = new CompletableFuture<>();
    lock.lock();
    try {
      if (closed)
        throw closedError();
      long now = clock.getAsLong();
      Entry entry = usableEntry(path, now);
      if (entry != null && now - entry.confirmedAt < maxStalenessNanos && now - entry.readAt < MAX_AGE.toNanos()) {
        result.complete(copy(entry.values));
        return result;
      }
      Read read = reads.get(path);
      // The result of an older read could already be too stale.
      if (read == null || now - read.startedAt >= maxStalenessNanos)
        read = startRead(path, now);
      if (entry != null && outage != null) {
        // Do not make every caller wait for the deadline of a read that is expected to fail.
        result.complete(copyDuringOutage(entry, now, outage));
      } else {
        read.waiters.add(result);
      }
      return result;
    } finally {
      lock.unlock();
    }
  }

  private Read startRead(String path, long now) {
    Read read = new Read(now);
    executor.execute(() -> {
      try {
        onRead(path, read, reader.read(path));
      } catch (RuntimeException | Error e) {
        onReadFailure(path, read, e);
      }
    });
    reads.put(path, read);
    return read;
  }

  private void onRead(String path, Read read, Version version) {
    lock.lock();
    try {
      onResponse();
      if (closed) {
        read.waiters.forEach(waiter -> waiter.completeExceptionally(closedError()));
      } else {
        read.waiters.forEach(waiter -> waiter.complete(copy(version.values)));
      }
      if (reads.remove(path, read) && version.position != null) {
        put(path, new Entry(version.values, version.position, read.startedAt));
      } else {
        wipe(version.values);
      }
    } finally {
      lock.unlock();
    }
  }

  private void put(String path, Entry read) {
    Entry cached = entries.get(path);
    if (cached != null && Objects.equals(cached.values, read.values)) {
      // The running watch already covers it.
      cached.position = read.position;
      cached.readAt = read.readAt;
      cached.confirm(read.readAt);
      wipe(read.values);
      return;
    }
    remove(path);
    entries.put(path, read);
    watchBytes += watchBytes(path);
    while (entries.size() > maxEntries || watchBytes > MAX_WATCH_BYTES) {
      remove(Objects.requireNonNull(entries.firstEntry()).getKey());
    }
    hasUnwatched = true;
    addedOrClosed.signalAll();
  }

  private void onReadFailure(String path, Read read, Throwable failure) {
    lock.lock();
    try {
      reads.remove(path, read);
      if (failure instanceof SpikeException e && e.isOutage()) {
        outage = e;
        long now = clock.getAsLong();
        Entry entry = usableEntry(path, now);
        if (entry != null) {
          read.waiters.forEach(waiter -> waiter.complete(copyDuringOutage(entry, now, e)));
          return;
        }
      } else {
        if (failure instanceof SpikeException)
          onResponse();
        invalidate(path);
      }
      read.waiters.forEach(waiter -> waiter.completeExceptionally(closed ? closedError() : failure));
    } finally {
      lock.unlock();
    }
  }

  private @Nullable SecretValues copyDuringOutage(Entry entry, long now, SpikeException cause) {
    if (!warnedOfOutage && now - entry.confirmedAt >= maxStalenessNanos) {
      warnedOfOutage = true;
      LOG.log(System.Logger.Level.WARNING,
          "serving cached secrets that may be outdated, because the cluster is unavailable: " + cause.getMessage());
    }
    return copy(entry.values);
  }

  private void onResponse() {
    outage = null;
    warnedOfOutage = false;
  }

  /** The entry, unless it cannot be served even during an outage. */
  private @Nullable Entry usableEntry(String path, long now) {
    Entry entry = entries.get(path);
    if (entry == null || isUsable(entry, now))
      return entry;
    remove(path);
    return null;
  }

  private boolean isUsable(Entry entry, long now) {
    return now - entry.confirmedAt < maxOutageStalenessNanos && (entry.expiresAt == null || now - entry.expiresAt < 0);
  }

  /** Wipes the values that can no longer be served. */
  void removeUnusable() {
    locked(() -> {
      long now = clock.getAsLong();
      entries.entrySet().stream().filter(each -> !isUsable(each.getValue(), now)).map(Map.Entry::getKey).toList()
          .forEach(this::remove);
    });
  }

  void invalidate(String path) {
    locked(() -> {
      reads.remove(path);
      remove(path);
    });
  }

  void clear() {
    locked(() -> {
      reads.clear();
      List.copyOf(entries.keySet()).forEach(this::remove);
    });
  }

  void close() {
    locked(() -> {
      closed = true;
      reads.values().forEach(read -> read.waiters.forEach(waiter -> waiter.completeExceptionally(closedError())));
      clear();
      addedOrClosed.signalAll();
    });
  }

  private void remove(String path) {
    Entry entry = entries.remove(path);
    if (entry != null) {
      wipe(entry.values);
      watchBytes -= watchBytes(path);
    }
  }

  void onOutage(SpikeException failure) {
    locked(() -> outage = failure);
  }

  Optional<SpikeException> outage() {
    lock.lock();
    try {
      return Optional.ofNullable(outage);
    } finally {
      lock.unlock();
    }
  }

  /** Whether the latest watch is superseded: an entry was added since it began, or the cache is empty. */
  boolean needsNewWatch() {
    lock.lock();
    try {
      return hasUnwatched || entries.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until there are entries, and returns them for a new watch; null if the cache is closed. */
  @Nullable
  Watched awaitEntries() throws InterruptedException {
    lock.lock();
    try {
      while (!closed && entries.isEmpty()) {
        addedOrClosed.await();
      }
      hasUnwatched = false;
      return closed ? null : new Watched();
    } finally {
      lock.unlock();
    }
  }

  /** The entries that one watch covers. It confirms only these, not later ones with the same paths. */
  final class Watched {

    private final Map<String, Entry> covered = new HashMap<>(entries);
    private final Map<String, String> positions = new HashMap<>();

    private Watched() {
      covered.forEach((path, entry) -> positions.put(path, entry.position.toString()));
    }

    /** As {@link CacheWatchRequest#secrets}. */
    Map<String, String> positions() {
      return positions;
    }

    /** @param sentAt a time before the watch's request was sent */
    void apply(CacheWatchLine line, long sentAt) {
      locked(() -> {
        onResponse();
        for (String path : line.outdated()) {
          covered.remove(path);
          invalidate(path);
        }
        line.expiresMillis().forEach((path, millis) -> {
          Entry entry = covered.get(path);
          if (entry != null)
            entry.expiresAt = sentAt + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, MAX_EXPIRY_MILLIS));
        });
        // The node's clock may run faster than this one.
        long age = Math.min(TimeUnit.MILLISECONDS.toNanos(line.confirmedMillis()), clock.getAsLong() - sentAt);
        covered.values().forEach(entry -> entry.confirm(sentAt + age));
      });
    }
  }

  private void locked(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** An upper bound on the bytes that an entry adds to a watch request. */
  private static int watchBytes(String path) {
    return WATCH_BYTES_PER_ENTRY
        + path.chars().map(c -> c < ' ' || c > '~' || "\"\\<>&".indexOf(c) >= 0 ? ESCAPED_CHAR_BYTES : 1).sum();
  }

  private static @Nullable SecretValues copy(@Nullable SecretValues values) {
    if (values == null)
      return null;
    Map<String, byte[]> copies = new HashMap<>();
    values.names().forEach(name -> copies.put(name, Objects.requireNonNull(values.utf8(name)).clone()));
    return SecretValues.owning(copies);
  }

  static void wipe(@Nullable SecretValues values) {
    if (values != null)
      values.close();
  }

  private static IllegalStateException closedError() {
    return new IllegalStateException("the cache or its client is closed");
  }
}
