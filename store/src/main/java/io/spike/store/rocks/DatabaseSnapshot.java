package io.spike.store.rocks;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/**
 * A snapshot of a database. Reads verify checksums and do not fill the cache.
 *
 * <p>While it is open, data that was deleted or overwritten since stays in the files. Reads are thread-safe; close it
 * before its database.
 */
public final class DatabaseSnapshot implements AutoCloseable {

  private final Database database;
  private final RocksDB db;
  private final Snapshot snapshot;
  private final ReadOptions readOptions;

  DatabaseSnapshot(Database database, RocksDB db) {
    this.database = database;
    this.db = db;
    this.snapshot = db.getSnapshot();
    this.readOptions = new ReadOptions().setSnapshot(snapshot).setFillCache(false).setVerifyChecksums(true);
  }

  /** The value of a key in the snapshot, or null; throws {@link java.io.UncheckedIOException} as the database does. */
  public byte @Nullable [] get(Family family, byte[] key) {
    return database.get(family, key, readOptions);
  }

  /** Scans the snapshot from {@code from} on; throws {@link java.io.UncheckedIOException} as the database does. */
  public void scan(Family family, byte[] from, Database.RowVisitor row) {
    database.scan(family, new byte[0], from, row, readOptions);
  }

  @Override
  public void close() {
    readOptions.close();
    db.releaseSnapshot(snapshot);
  }
}
