package io.spike.store.log;

import io.spike.store.memory.MemoryBudget;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.KeyRange;
import io.spike.store.rocks.Rows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Guards a store's database, so that it is closed or replaced only while no thread reads it. Thread-safe.
 *
 * <p>Methods that need the database throw {@link IllegalStateException} while none is open.
 */
final class GuardedDatabase implements Rows {

  /** Seconds that a rewrite waits for an open snapshot before closing it. */
  private static final long MAX_SNAPSHOT_SECONDS = 120;

  private final Path directory;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final RowCache cache = new RowCache(MemoryBudget.PROCESS.heapShare(64 * MemoryBudget.MIB));
  private @Nullable Database database;
  private volatile @Nullable StoreSnapshot openSnapshot;

  /** For the store in {@code directory}; no database is open yet. */
  GuardedDatabase(Path directory) {
    this.directory = directory;
  }

  /** Uses the database, or its files. */
  @FunctionalInterface
  interface Work {
    /** Exceptions propagate to the caller. */
    void run() throws IOException;
  }

  /** Runs {@code work} with exclusive access. */
  void withWriteLock(Work work) throws IOException {
    lock.writeLock().lock();
    try {
      work.run();
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Switches to {@code next} and takes ownership of it. */
  void open(Database next) {
    lock.writeLock().lock();
    try {
      database = next;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Closes the database, if there is one. */
  void close() {
    lock.writeLock().lock();
    try {
      cache.clear();
      StoreSnapshot current = openSnapshot;
      openSnapshot = null;
      if (current != null) {
        current.release();
      }
      if (database != null) {
        database.close();
        database = null;
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  private Database requireOpen() {
    if (database == null) {
      throw new StoreClosedException("store " + directory + " is closed");
    }
    return database;
  }

  /** Runs {@code read}. This blocks closing the store, so keep it short. */
  <T> T read(Function<Database, T> read) {
    lock.readLock().lock();
    try {
      return read.apply(requireOpen());
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public byte @Nullable [] get(Family family, byte[] key) {
    lock.readLock().lock();
    try {
      return requireOpen().get(family, key);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Like {@link #get}, for a row that requests read often. */
  byte @Nullable [] getCached(Family family, byte[] key) {
    return read(rows -> Optional.ofNullable(cache.get(family, key, () -> rows.get(family, key)))).orElse(null);
  }

  RowCache cache() {
    return cache;
  }

  List<byte @Nullable []> getAll(Family family, List<byte[]> keys) {
    return read(rows -> rows.getAll(family, keys));
  }

  boolean has(Family family, byte[] key) {
    return read(rows -> rows.has(family, key));
  }

  @Override
  public void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row) {
    lock.readLock().lock();
    try {
      requireOpen().scan(family, prefix, from, row);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public void scanEach(Family family, List<byte[]> prefixes, Database.RowVisitor row) {
    lock.readLock().lock();
    try {
      requireOpen().scanEach(family, prefixes, row);
    } finally {
      lock.readLock().unlock();
    }
  }

  void write(List<Change> changes) throws IOException {
    withReadLock(() -> cache.write(changes, () -> requireOpen().write(changes)));
  }

  void flush() throws IOException {
    withReadLock(() -> requireOpen().flush());
  }

  void copyTo(Path copy) throws IOException {
    withReadLock(() -> requireOpen().copyTo(copy));
  }

  void withReadLock(Work work) throws IOException {
    lock.readLock().lock();
    try {
      work.run();
    } finally {
      lock.readLock().unlock();
    }
  }

  boolean hasOpenSnapshot() {
    StoreSnapshot current = openSnapshot;
    return current != null && current.isOpen();
  }

  /** As {@link LogStore#snapshot}; one thread at a time. */
  StoreSnapshot snapshot() {
    if (hasOpenSnapshot()) {
      throw new IllegalStateException("store " + directory + " already has a frozen view");
    }
    lock.readLock().lock();
    try {
      StoreSnapshot current = new StoreSnapshot(requireOpen().snapshot(), lock.readLock());
      openSnapshot = current;
      return current;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** For the families whose keys ascend. */
  void mergeSmallFiles() throws IOException {
    for (Family family : List.of(Family.ENTRIES, Family.MERKLE, Family.PAYLOADS)) {
      withReadLock(() -> requireOpen().mergeSmallFiles(family));
    }
  }

  /** Returns false if the runner canceled any slice of the range. */
  boolean compact(RewriteRunner runner, Family family, KeyRange range) throws IOException, InterruptedException {
    boolean isComplete = true;
    for (KeyRange slice : read(open -> open.slices(family, range))) {
      isComplete &= runner
          .run(cancellation -> withReadLock(
              () -> requireOpen().compact(family, slice.from(), slice.to(), cancellation)));
    }
    return isComplete;
  }

  void awaitSnapshotClosed() throws IOException {
    StoreSnapshot current = openSnapshot;
    if (current == null) {
      return;
    }
    try {
      current.whenClosed().get(MAX_SNAPSHOT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException _) {
      withWriteLock(current::release);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while rewriting store " + directory, e);
    }
  }
}
