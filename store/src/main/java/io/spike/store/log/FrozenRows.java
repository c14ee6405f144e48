package io.spike.store.log;

import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.Frozen;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the store's rows after one Raft entry. Removed values stay in the files while it is open, so close it
 * promptly. Thread-safe; the store closes it when the store is closed or replaced.
 */
public final class FrozenRows implements AutoCloseable {

  private final Lock handle;
  private final AtomicReference<@Nullable Frozen> frozen;
  private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

  /** @param handle held during each use of the database, to keep it from being closed */
  FrozenRows(Frozen frozen, Lock handle) {
    this.frozen = new AtomicReference<>(frozen);
    this.handle = handle;
  }

  /**
   * The value of a key in the snapshot, or null.
   *
   * @throws IllegalStateException if this is closed
   * @throws java.io.UncheckedIOException if the store cannot be read
   */
  public byte @Nullable [] get(Family family, byte[] key) {
    handle.lock();
    try {
      return open().get(family, key);
    } finally {
      handle.unlock();
    }
  }

  /** The leaf of the entry at {@code sequence} in the Merkle tree, null when there is none; fails as {@link #get} does. */
  public byte @Nullable [] leaf(long sequence) {
    return get(Family.MERKLE, Keys.node(0, sequence - 1));
  }

  /**
   * Scans rows from a key on. This blocks closing the store, so keep it short.
   *
   * @throws IllegalStateException if this is closed
   * @throws java.io.UncheckedIOException if the store cannot be read
   */
  public void scan(Family family, byte[] from, Database.Row row) {
    handle.lock();
    try {
      open().scan(family, from, row);
    } finally {
      handle.unlock();
    }
  }

  public boolean isOpen() {
    return frozen.get() != null;
  }

  private Frozen open() {
    Frozen now = frozen.get();
    if (now == null) {
      throw new IllegalStateException("the frozen view of the store was released");
    }
    return now;
  }

  /** Completes once this is closed. */
  CompletableFuture<@Nullable Void> closed() {
    return closed;
  }

  /** Releases the snapshot; idempotent. Do not call while another thread reads. */
  @Override
  public void close() {
    handle.lock();
    try {
      release();
    } finally {
      handle.unlock();
    }
  }

  /** As {@link #close()}, for a caller that holds the database lock exclusively. */
  void release() {
    Frozen now = frozen.getAndSet(null);
    if (now != null) {
      now.close();
      closed.complete(null);
    }
  }
}
