package io.spike.store.rocks;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RangeCompactionTest {

  private static final byte[] FROM = {0};
  private static final byte[] KEY = {1};
  private static final byte[] TO = {2};
  private static final int VALUE_BYTES = 100_000;

  @TempDir
  private Path directory = Path.of("");

  private Database openWithOverwrittenRow() throws IOException {
    Database database = Database.open(directory);
    for (int i = 0; i < 2; i++) {
      database.write(List.of(Change.put(Family.PAYLOADS, KEY, new byte[VALUE_BYTES])));
      database.flush();
    }
    return database;
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems poll, and miss short-lived files")
  void writesEachFileOnce() throws Exception {
    try (Database database = openWithOverwrittenRow();
        WatchService watcher = directory.getFileSystem().newWatchService()) {
      directory.register(watcher, ENTRY_CREATE);
      database.compact(Family.PAYLOADS, FROM, TO, new Cancellation());
      Files.createFile(directory.resolve("end"));
      List<String> created = new ArrayList<>();
      while (!created.contains("end")) {
        WatchKey key = watcher.take();
        key.pollEvents().forEach(event -> created.add(String.valueOf(event.context())));
        key.reset();
      }
      assertThat(created).filteredOn(name -> name.endsWith(".sst")).hasSize(1);
      assertThat(database.bytes()).isLessThan(2L * VALUE_BYTES);
    }
  }

  @Test
  void canceledCompactionLeavesDatabaseUsable() throws Exception {
    try (Database database = openWithOverwrittenRow()) {
      Cancellation cancellation = new Cancellation();
      cancellation.cancel();
      assertThatIOException().isThrownBy(() -> database.compact(Family.PAYLOADS, FROM, TO, cancellation));
      assertThat(database.bytes()).isGreaterThan(2L * VALUE_BYTES);

      database.write(List.of(Change.put(Family.PAYLOADS, KEY, KEY)));
      database.compact(Family.PAYLOADS, FROM, TO, new Cancellation());
      assertThat(database.get(Family.PAYLOADS, KEY)).isEqualTo(KEY);
      assertThat(database.bytes()).isLessThan(VALUE_BYTES);
    }
  }

  @Test
  void runningCompactionIsCanceled() throws Exception {
    NativeLibrary.load();
    // The limiter keeps its tokens when its rate is lowered. A short period leaves too few for the whole compaction.
    long refillMicros = 1000;
    try (RateLimiter limiter = new RateLimiter(1L << 30, refillMicros);
        Options options = new Options().setCreateIfMissing(true).setRateLimiter(limiter)
            .setCompressionType(CompressionType.NO_COMPRESSION);
        RocksDB db = RocksDB.open(options, directory.toString());
        FlushOptions flush = new FlushOptions();
        CompactRangeOptions range = new CompactRangeOptions();
        ExecutorService executor = Executors.newSingleThreadExecutor()) {
      for (int file = 0; file < 2; file++) {
        for (int key = 0; key < 100; key++) {
          db.put(new byte[]{(byte) key}, new byte[VALUE_BYTES]);
        }
        db.flush(flush);
      }
      // Holds the compaction up until it is canceled.
      limiter.setBytesPerSecond(VALUE_BYTES);
      Cancellation cancellation = new Cancellation();
      Future<?> canceler = executor.submit(() -> {
        try {
          for (int i = 0; i < 1000 && db.getLongProperty("rocksdb.num-running-compactions") == 0; i++) {
            Thread.sleep(10);
          }
          cancellation.cancel();
          return null;
        } finally {
          limiter.setBytesPerSecond(1L << 30);
        }
      });
      assertThatExceptionOfType(RocksDBException.class)
          .isThrownBy(() -> cancellation.compactRange(db, db.getDefaultColumnFamily(), null, null, range))
          .extracting(e -> e.getStatus().getCode()).isEqualTo(Status.Code.Incomplete);
      canceler.get();
    }
  }
}
