package io.spike.store.rocks;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Looks up ascending keys in one consistent view. Faster than single lookups when the keys are close together, since it
 * steps over the rows between them. Does not fill the cache.
 *
 * <p>Not thread-safe; close it before its database.
 */
public final class ForwardCursor implements AutoCloseable {

  /** Rows to step over before seeking instead. */
  private static final int MAX_STEPS = 4;
  /** Readahead per file. */
  private static final long READAHEAD_BYTES = 256 << 10;

  private final ReadOptions readOptions = new ReadOptions().setFillCache(false).setReadaheadSize(READAHEAD_BYTES);
  private final RocksIterator rows;
  private final Function<RocksDBException, RuntimeException> failure;
  private byte[] currentKey = new byte[0];
  private int currentKeyLength;
  private boolean positioned;

  /** @param failure what to throw when the database cannot be read */
  ForwardCursor(Function<ReadOptions, RocksIterator> rows, Function<RocksDBException, RuntimeException> failure) {
    this.rows = rows.apply(readOptions);
    this.failure = failure;
  }

  /** The value of a key, which must sort after all earlier ones; null if there is none. */
  public byte @Nullable [] get(byte[] key) {
    for (int steps = 0; !positioned || currentKeyLength >= 0 && compare(key) < 0; steps++) {
      if (!positioned || steps == MAX_STEPS) {
        rows.seek(key);
        positioned = true;
      } else {
        rows.next();
      }
      readKey(key.length);
    }
    return currentKeyLength >= 0 && compare(key) == 0 ? rows.value() : null;
  }

  private int compare(byte[] key) {
    return Arrays.compareUnsigned(currentKey, 0, Math.min(currentKeyLength, currentKey.length), key, 0, key.length);
  }

  private void readKey(int keyLength) {
    if (rows.isValid()) {
      if (currentKey.length <= keyLength) {
        currentKey = new byte[keyLength + 1];
      }
      currentKeyLength = rows.key(currentKey);
      return;
    }
    currentKeyLength = -1;
    try {
      // At the end, check for an error now: the next seek would clear it.
      rows.status();
    } catch (RocksDBException e) {
      throw failure.apply(e);
    }
  }

  @Override
  public void close() {
    rows.close();
    readOptions.close();
  }
}
