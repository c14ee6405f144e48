package io.spike.store.log;

import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
final class Rows {

  /** Seconds that a rewrite waits for an open snapshot before closing it. */
  private static final long MAX_FREEZE_SECONDS = 120;

  private final Path directory;
  private final ReentrantReadWriteLock handle = new ReentrantReadWriteLock();
  private @Nullable Database database;
  private volatile @Nullable FrozenRows frozen;

  /** For the store in {@code directory}; no database is open yet. */
  Rows(Path directory) {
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
    handle.writeLock().lock();
    try {
      work.run();
    } finally {
      handle.writeLock().unlock();
    }
  }

  /** Switches to {@code next} and takes ownership of it. */
  void open(Database next) {
    handle.writeLock().lock();
    try {
      database = next;
    } finally {
      handle.writeLock().unlock();
    }
  }

  /** Closes the database, if there is one. */
  void close() {
    handle.writeLock().lock();
    try {
      FrozenRows held = frozen;
      frozen = null;
      if (held != null) {
        held.release();
      }
      if (database != null) {
        database.close();
        database = null;
      }
    } finally {
      handle.writeLock().unlock();
    }
  }

  private Database open() {
    if (database == null) {
      throw new StoreClosedException("store " + directory + " is closed");
    }
    return database;
  }

  /** Runs {@code read}. This blocks closing the store, so keep it short. */
  <T> T read(Function<Database, T> read) {
    handle.readLock().lock();
    try {
      return read.apply(open());
    } finally {
      handle.readLock().unlock();
    }
  }

  byte @Nullable [] get(Family family, byte[] key) {
    handle.readLock().lock();
    try {
      return open().get(family, key);
    } finally {
      handle.readLock().unlock();
    }
  }

  List<byte @Nullable []> getAll(Family family, List<byte[]> keys) {
    return read(rows -> rows.getAll(family, keys));
  }

  boolean has(Family family, byte[] key) {
    return read(rows -> rows.has(family, key));
  }

  void scan(Family family, byte[] prefix, byte[] from, Database.Row row) {
    handle.readLock().lock();
    try {
      open().scan(family, prefix, from, row);
    } finally {
      handle.readLock().unlock();
    }
  }

  void write(List<Change> changes) throws IOException {
    withReadLock(() -> open().write(changes));
  }

  void flush() throws IOException {
    withReadLock(() -> open().flush());
  }

  void copyTo(Path copy) throws IOException {
    withReadLock(() -> open().copyTo(copy));
  }

  private void withReadLock(Work work) throws IOException {
    handle.readLock().lock();
    try {
      work.run();
    } finally {
      handle.readLock().unlock();
    }
  }

  boolean isFrozen() {
    FrozenRows held = frozen;
    return held != null && held.isOpen();
  }

  /** As {@link LogStore#freeze}; one thread at a time. */
  FrozenRows freeze() {
    if (isFrozen()) {
      throw new IllegalStateException("store " + directory + " already has a frozen view");
    }
    handle.readLock().lock();
    try {
      FrozenRows held = new FrozenRows(open().freeze(), handle.readLock());
      frozen = held;
      return held;
    } finally {
      handle.readLock().unlock();
    }
  }

  void dropRemoved() throws IOException {
    awaitNothingFrozen();
    withReadLock(() -> {
      open().compact(Family.PAYLOADS);
      open().compact(Family.KEYS);
    });
  }

  private void awaitNothingFrozen() throws IOException {
    FrozenRows held = frozen;
    if (held == null) {
      return;
    }
    try {
      held.closed().get(MAX_FREEZE_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException _) {
      withWriteLock(held::release);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while rewriting store " + directory, e);
    }
  }
}
