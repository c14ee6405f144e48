package io.spike.store.rocks;

import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.memory.MemoryBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small RocksDB key-value store for data that can be rebuilt, such as the audit index. After a crash it holds a
 * consistent state as of some earlier write. It reports corruption, and is usable again once it is {@linkplain #clear
 * cleared}. Thread-safe; disk failures throw {@link UncheckedIOException}.
 */
public final class IndexDatabase implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(IndexDatabase.class);
  private static final long CACHE_BYTES = MemoryBudget.PROCESS.nativeShare(32L << 20);
  private static final long MEMTABLE_BYTES = MemoryBudget.PROCESS.nativeShare(16L << 20);
  private static final int FILTER_BITS = 10;

  private final Path directory;
  private final LRUCache cache = new LRUCache(CACHE_BYTES);
  private final BloomFilter filter = new BloomFilter(FILTER_BITS);
  private final Options options = new Options().setCreateIfMissing(true).setWriteBufferSize(MEMTABLE_BYTES)
      .setCompressionType(CompressionType.NO_COMPRESSION).setKeepLogFileNum(2).setMaxLogFileSize(1L << 20)
      .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setMaxOpenFiles(256)
      .setMaxCompactionBytes(Database.MAX_COMPACTION_BYTES)
      .setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter));
  private final WriteOptions withoutWal = new WriteOptions().setDisableWAL(true);
  private final Set<Cancellation> compactions = ConcurrentHashMap.newKeySet();
  /** The number of threads that wait to replace the files. */
  private final AtomicInteger exclusiveRequests = new AtomicInteger();
  /** Shared for using the files, exclusive for replacing them. */
  private final ReadWriteLock filesLock = new ReentrantReadWriteLock();
  /** Null if it could not be recreated; guarded by {@link #filesLock}. */
  private @Nullable RocksDB db;
  private volatile boolean damaged;
  /** Closed permanently; guarded by {@link #filesLock}. */
  private boolean closed;

  /** One write; a null value deletes the row. Arrays are not copied. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Row(byte[] key, byte @Nullable [] value) {

    public static Row deletion(byte[] key) {
      return new Row(key, null);
    }

    /** Shows only the sizes. */
    @Override
    public String toString() {
      return "Row[" + key.length + ", " + (value == null ? "gone" : value.length) + "]";
    }
  }

  /** What a scan calls for each row. */
  @FunctionalInterface
  public interface ScanVisitor {
    /** Receives one row; false ends the scan. The callee owns the arrays. */
    boolean visit(byte[] key, byte[] value);
  }

  /** An operation on the database. */
  private interface DatabaseOperation<T extends @Nullable Object> {
    T run(RocksDB rows) throws RocksDBException;
  }

  private IndexDatabase(Path directory) throws IOException {
    this.directory = directory;
    try {
      this.db = openOrRecreate();
    } catch (IOException e) {
      closeOptions();
      throw e;
    }
  }

  /**
   * Opens or creates the database; a corrupt one is recreated empty. An {@link IOException} has a one-sentence message
   * that names the directory.
   */
  public static IndexDatabase open(Path directory) throws IOException {
    NativeLibrary.load();
    return new IndexDatabase(directory);
  }

  private RocksDB openOrRecreate() throws IOException {
    try {
      return openFiles();
    } catch (DamagedException e) {
      LOG.warn("{}; recreating the index", e.getMessage());
      FileTrees.delete(directory);
      return openFiles();
    }
  }

  private RocksDB openFiles() throws IOException {
    Files.createDirectories(directory);
    try {
      return RocksDB.open(options, directory.toString());
    } catch (RocksDBException e) {
      throw Database.failure("index " + directory + " cannot be opened", e);
    }
  }

  private <T extends @Nullable Object> T execute(String failureText, DatabaseOperation<T> operation) {
    filesLock.readLock().lock();
    try {
      RocksDB rows = db;
      if (rows == null) {
        throw new UncheckedIOException(unavailableError());
      }
      return operation.run(rows);
    } catch (RocksDBException e) {
      IOException failure = Database.failure("index " + directory + " " + failureText, e);
      damaged |= failure instanceof DamagedException;
      throw new UncheckedIOException(failure.getMessage(), failure);
    } finally {
      filesLock.readLock().unlock();
    }
  }

  private IOException unavailableError() {
    return closed
        ? new IOException("index " + directory + " is closed")
        : new DamagedException("index " + directory + " has no files", null);
  }

  /** Whether some data is permanently unreadable; only {@link #clear} recovers from that. */
  public boolean isDamaged() {
    return damaged;
  }

  /** The value of a key, null when there is none. */
  public byte @Nullable [] get(byte[] key) {
    return execute("cannot be read", rows -> rows.get(key));
  }

  /** The values of keys in their order, null where there is none. */
  public List<byte @Nullable []> getAll(List<byte[]> keys) {
    if (keys.isEmpty()) {
      return List.of();
    }
    return execute("cannot be read", rows -> {
      List<byte @Nullable []> values = new ArrayList<>(rows.multiGetAsList(keys));
      for (int i = 0; i < values.size(); i++) {
        if (values.get(i) == null) {
          // RocksDB also returns null for a read error. Only a single lookup tells them apart; filters make it cheap.
          values.set(i, rows.get(keys.get(i)));
        }
      }
      return values;
    });
  }

  /**
   * Walks rows whose key starts with {@code prefix}, from {@code from} (not before the prefix) on, over one consistent
   * view.
   */
  public void scan(byte[] prefix, byte[] from, ScanVisitor visitor) {
    scanRange(from, successor(prefix), visitor);
  }

  /** The same from {@code from} to before {@code end}; null for no end. */
  public void scanRange(byte[] from, byte @Nullable [] end, ScanVisitor visitor) {
    iterate(end, rows -> {
      rows.seek(from);
      while (rows.isValid() && visitor.visit(rows.key(), rows.value())) {
        rows.next();
      }
    });
  }

  private void iterate(byte @Nullable [] end, Consumer<RocksIterator> action) {
    execute("cannot be read", db -> {
      // Without the bound, an iterator would step over all tombstones after the prefix to find the next live row.
      try (Slice bound = end == null ? null : new Slice(end);
          ReadOptions read = bound == null ? new ReadOptions() : new ReadOptions().setIterateUpperBound(bound);
          RocksIterator rows = db.newIterator(read)) {
        action.accept(rows);
        rows.status();
        return null;
      }
    });
  }

  /**
   * Scans ascending prefixes of one length with one iterator, which costs much less than one for each. The visitor
   * returns false to skip the rest of a prefix.
   */
  public void scanEach(List<byte[]> prefixes, ScanVisitor visitor) {
    if (prefixes.isEmpty()) {
      return;
    }
    iterate(successor(prefixes.getLast()), rows -> {
      byte[] key = new byte[0];
      for (byte[] prefix : prefixes) {
        // Never seeks backwards, so that it steps over each tombstone at most once.
        if (key != null && Arrays.compareUnsigned(key, prefix) < 0) {
          rows.seek(prefix);
          key = rows.isValid() ? rows.key() : null;
        }
        while (key != null && Arrays.equals(key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length)
            && visitor.visit(key, rows.value())) {
          rows.next();
          key = rows.isValid() ? rows.key() : null;
        }
      }
    });
  }

  /** The smallest key after all that start with {@code prefix}; null if there is none. */
  private static byte @Nullable [] successor(byte[] prefix) {
    for (int i = prefix.length - 1; i >= 0; i--) {
      if (prefix[i] != (byte) 0xff) {
        byte[] next = Arrays.copyOf(prefix, i + 1);
        next[i]++;
        return next;
      }
    }
    return null;
  }

  /**
   * Rewrites all files without deleted rows. Reads and writes continue; {@link #close} and {@link #clear} cancel it.
   */
  public void compact(Cancellation cancellation) {
    compactions.add(cancellation);
    try (CompactRangeOptions range = new CompactRangeOptions().setExclusiveManualCompaction(false)
        .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized)) {
      if (exclusiveRequests.get() > 0) {
        cancellation.cancel();
      }
      execute("cannot be compacted", rows -> {
        cancellation.compactRange(rows, rows.getDefaultColumnFamily(), null, null, range);
        return null;
      });
    } finally {
      compactions.remove(cancellation);
    }
  }

  /** Writes all rows, or none. */
  public void write(List<Row> rows) {
    execute("cannot be written", db -> {
      try (WriteBatch batch = new WriteBatch()) {
        for (Row row : rows) {
          if (row.value == null) {
            batch.delete(row.key);
          } else {
            batch.put(row.key, row.value);
          }
        }
        db.write(withoutWal, batch);
        return null;
      }
    });
  }

  /** Removes all rows, with the files that had them. */
  public void clear() {
    lockExclusively();
    try {
      if (closed) {
        throw unavailableError();
      }
      damaged = true;
      closeFiles();
      FileTrees.delete(directory);
      db = openFiles();
      damaged = false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      filesLock.writeLock().unlock();
    }
  }

  /** Approximate size of its files in bytes. */
  public long bytes() {
    return execute("cannot be read", rows -> rows.getLongProperty("rocksdb.total-sst-files-size"));
  }

  /** Writes to disk what is in memory. */
  public void flush() {
    execute("cannot be flushed", rows -> {
      try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
        rows.flush(flush);
        return null;
      }
    });
  }

  /** Does not wait for a compaction, which can take minutes. */
  private void lockExclusively() {
    exclusiveRequests.incrementAndGet();
    compactions.forEach(Cancellation::cancel);
    filesLock.writeLock().lock();
    exclusiveRequests.decrementAndGet();
  }

  private void closeFiles() {
    RocksDB open = db;
    db = null;
    if (open != null) {
      open.close();
    }
  }

  private void closeOptions() {
    withoutWal.close();
    options.close();
    filter.close();
    cache.close();
  }

  /** Flushes, waits for current users, and closes. Data that cannot be flushed is rebuilt later. */
  @Override
  public void close() {
    try {
      flush();
    } catch (UncheckedIOException e) {
      LOG.warn("{}", e.getMessage());
    } finally {
      lockExclusively();
      try {
        closed = true;
        closeFiles();
        closeOptions();
      } finally {
        filesLock.writeLock().unlock();
      }
    }
  }
}
