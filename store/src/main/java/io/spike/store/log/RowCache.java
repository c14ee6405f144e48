package io.spike.store.log;

import io.spike.store.crypto.Crypto;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps recently read rows of the store on the heap, and the fact that a row is absent. It holds what the database holds,
 * so values stay encrypted and names blinded. Thread-safe, with one writer at a time.
 *
 * <p>Readers cannot tell it from the database: a write evicts its rows before any of them is readable, and a read that
 * overlaps a write caches nothing.
 *
 * <p>Plaintext would save only one decryption, and would have to be wiped in step with the keys.
 */
final class RowCache {

  /** Larger rows would displace many others, and their lookup is a small part of their cost. */
  private static final int MAX_VALUE_BYTES = 16 << 10;
  /** About what the map entry, the key and the array headers take. */
  private static final int OVERHEAD_BYTES = 240;

  private final long maxBytes;
  /** Oldest first. Not in access order, whose pointer updates would burden every young garbage collection. */
  private final Map<Key, Row> rows = new LinkedHashMap<>();
  private long bytes;
  /** Incremented at the start and the end of each write, so it is odd during one. */
  private long version;

  private record Key(Family family, ByteBuffer key) {}

  private static final class Row {
    private final byte @Nullable [] value;
    private boolean usedAgain;

    Row(byte @Nullable [] value) {
      this.value = value;
    }

    int bytes() {
      return OVERHEAD_BYTES + (value == null ? 0 : value.length);
    }
  }

  RowCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** The row's value, which the caller owns; null if there is none. Takes ownership of {@code key}. */
  byte @Nullable [] get(Family family, byte[] key, Supplier<byte @Nullable []> database) {
    Key cacheKey = new Key(family, ByteBuffer.wrap(key));
    long versionBefore;
    synchronized (this) {
      Row row = rows.get(cacheKey);
      if (row != null) {
        row.usedAgain = true;
        return copy(row.value);
      }
      versionBefore = version;
    }
    byte[] value = database.get();
    if (versionBefore % 2 == 0 && (value == null || value.length <= MAX_VALUE_BYTES)) {
      add(cacheKey, value, versionBefore);
    }
    return value;
  }

  private static byte @Nullable [] copy(byte @Nullable [] value) {
    return value == null ? null : value.clone();
  }

  private synchronized void add(Key key, byte @Nullable [] value, long versionBefore) {
    if (version != versionBefore || rows.containsKey(key)) {
      return;
    }
    Row added = new Row(copy(value));
    rows.put(key, added);
    bytes += added.bytes();
    while (bytes > maxBytes) {
      evictOldestUnlessUsedAgain();
    }
  }

  /** The second-chance rule, by which a listing of many secrets does not displace those that are read often. */
  private void evictOldestUnlessUsedAgain() {
    Iterator<Map.Entry<Key, Row>> oldestFirst = rows.entrySet().iterator();
    Map.Entry<Key, Row> oldest = oldestFirst.next();
    Key key = oldest.getKey();
    Row row = oldest.getValue();
    oldestFirst.remove();
    if (row.usedAgain) {
      row.usedAgain = false;
      rows.put(key, row);
    } else {
      wipe(row);
    }
  }

  private void wipe(Row row) {
    bytes -= row.bytes();
    if (row.value != null) {
      Crypto.wipe(row.value);
    }
  }

  /** Runs {@code write}, which makes these changes to the database. */
  void write(List<Change> changes, GuardedDatabase.Work write) throws IOException {
    synchronized (this) {
      version++;
      for (Change change : changes) {
        Row row = rows.remove(new Key(change.family(), ByteBuffer.wrap(change.key())));
        if (row != null) {
          wipe(row);
        }
      }
    }
    try {
      write.run();
    } finally {
      synchronized (this) {
        version++;
      }
    }
  }

  /** Wipes all rows, including those that are being read. */
  synchronized void clear() {
    version += 2;
    rows.values().forEach(this::wipe);
    rows.clear();
  }

  synchronized long bytes() {
    return bytes;
  }
}
