package io.spike.store.log;

import io.spike.store.rocks.Database;
import io.spike.store.rocks.DatabaseSnapshot;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the store's rows after one Raft entry. Removed values stay in the files while it is open, so close it
 * promptly. Thread-safe; the store closes it when the store is closed or replaced.
 */
public final class StoreSnapshot implements AutoCloseable {

  private final Lock databaseLock;
  private final AtomicReference<@Nullable DatabaseSnapshot> snapshot;
  private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

  /** @param databaseLock held during each use of the database, to keep it from being closed */
  StoreSnapshot(DatabaseSnapshot snapshot, Lock databaseLock) {
    this.snapshot = new AtomicReference<>(snapshot);
    this.databaseLock = databaseLock;
  }

  /**
   * The value of a key in the snapshot, or null.
   *
   * @throws IllegalStateException if this is closed
   * @throws java.io.UncheckedIOException if the store cannot be read
   */
  public byte @Nullable [] get(Family family, byte[] key) {
    databaseLock.lock();
    try {
      return requireOpen().get(family, key);
    } finally {
      databaseLock.unlock();
    }
  }

  /** The leaf of the entry at {@code sequence} in the Merkle tree, null when there is none; fails as {@link #get} does. */
  public byte @Nullable [] merkleLeaf(long sequence) {
    return get(Family.MERKLE, RowKeys.merkleNode(0, sequence - 1));
  }

  /**
   * Scans rows from a key on. This blocks closing the store, so keep it short.
   *
   * @throws IllegalStateException if this is closed
   * @throws java.io.UncheckedIOException if the store cannot be read
   */
  public void scan(Family family, byte[] from, Database.RowVisitor row) {
    databaseLock.lock();
    try {
      requireOpen().scan(family, from, row);
    } finally {
      databaseLock.unlock();
    }
  }

  public boolean isOpen() {
    return snapshot.get() != null;
  }

  private DatabaseSnapshot requireOpen() {
    DatabaseSnapshot current = snapshot.get();
    if (current == null) {
      throw new IllegalStateException("the frozen view of the store was released");
    }
    return current;
  }

  /** Completes once this is closed. */
  CompletableFuture<@Nullable Void> whenClosed() {
    return closed;
  }

  /** Releases the snapshot; idempotent. Do not call while another thread reads. */
  @Override
  public void close() {
    databaseLock.lock();
    try {
      release();
    } finally {
      databaseLock.unlock();
    }
  }

  /** As {@link #close()}, for a caller that holds the database lock exclusively. */
  void release() {
    DatabaseSnapshot current = snapshot.getAndSet(null);
    if (current != null) {
      current.close();
      closed.complete(null);
    }
  }
}
