package io.spike.store.log;

import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.KeyRange;
import io.spike.store.rocks.StaleRowFinder;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** One rewrite of the files that hold deleted or overwritten payloads and wrapped keys. */
final class RemovedRowPurge {
  private static final long POLL_MILLIS = 20;
  private static final long READER_TIMEOUT_MILLIS = 30_000;

  private final GuardedDatabase rows;
  private final Database database;
  private final RewriteRunner runner;

  /** @param runner paces the rewrites on a filling disk */
  RemovedRowPurge(GuardedDatabase rows, RewriteRunner runner) {
    this.rows = rows;
    this.database = rows.read(open -> open);
    this.runner = read(() -> database.hasAmpleRoom(Family.PAYLOADS)) ? RewriteRunner.IMMEDIATE : runner;
  }

  void run() throws IOException, InterruptedException {
    List<KeyRange> remaining;
    // Otherwise a second write to a removed row could replace the first, by which the old value is found.
    long upTo = read(database::pinWrites);
    try {
      // A snapshot that opens later retains nothing that the pinned writes removed.
      rows.awaitSnapshotClosed();
      rewrite(_ -> database.flush());
      remaining = mergeOverlappingFiles(upTo);
    } finally {
      rows.withReadLock(database::unpinWrites);
    }
    for (KeyRange range : remaining) {
      rewrite(cancellation -> database.purge(Family.PAYLOADS, range, cancellation));
    }
    rows.withReadLock(() -> {
      requireSameDatabase();
      database.compact(Family.KEYS);
    });
    // Each erasure flushes several times, however little was written.
    rows.mergeSmallFiles();
    awaitReplacedFilesDeleted(Family.PAYLOADS);
    awaitReplacedFilesDeleted(Family.KEYS);
  }

  /** Returns the ranges that still need a rewrite. */
  private List<KeyRange> mergeOverlappingFiles(long upTo) throws IOException, InterruptedException {
    while (true) {
      switch (read(() -> database.stalePayloads().find(upTo))) {
        case StaleRowFinder.Overlap(KeyRange range) ->
          rewrite(cancellation -> database.mergeDown(Family.PAYLOADS, range, cancellation));
        case StaleRowFinder.Remaining(List<KeyRange> ranges) -> {
          return ranges;
        }
      }
    }
  }

  private void awaitReplacedFilesDeleted(Family family) throws IOException, InterruptedException {
    for (long waited = 0; !read(() -> database.deleteReplacedFiles(family)); waited += POLL_MILLIS) {
      if (waited > READER_TIMEOUT_MILLIS) {
        throw new IOException("a long read still uses files with removed values; the erasure continues after it");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private void rewrite(RewriteRunner.Rewrite rewrite) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (!runner.run(cancellation -> rows.withReadLock(() -> {
      requireSameDatabase();
      rewrite.run(cancellation);
    }))) {
      throw new IOException("the disk has no room to erase removed values; add disk space unless this recovers");
    }
  }

  private <T> T read(Supplier<T> read) {
    return rows.read(_ -> {
      requireSameDatabase();
      return read.get();
    });
  }

  private void requireSameDatabase() {
    if (!rows.read(database::equals)) {
      throw new StoreClosedException("the store was replaced during an erasure");
    }
  }
}
