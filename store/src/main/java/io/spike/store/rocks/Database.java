package io.spike.store.rocks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.rocks.SmallFiles.TableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB handle of the replicated column families. Uses atomic flush and no write-ahead log, since the Raft log
 * serves as one.
 *
 * <p>Reads are thread-safe; call {@link #write} and {@link #copyTo} from one thread. The caller must ensure that
 * nothing is called after {@link #close()}.
 */
public final class Database implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Database.class);
  /** A compaction frees its input only when it ends, so its output must fit on a nearly full disk. */
  static final long MAX_COMPACTION_BYTES = 256L << 20;
  private static final long MIN_COMPACTION_BYTES = 4L << 20;
  private static final Pattern MANIFEST = Pattern.compile("MANIFEST-\\d+");

  private final Path directory;
  private final DiskFaultHook faultHook;
  private final RocksDB db;
  private final Map<Family, ColumnFamilyHandle> handles = new EnumMap<>(Family.class);
  private final DatabaseOptions setup;
  private final WriteOptions withoutWal = new WriteOptions().setDisableWAL(true);
  /** Range deletes are never used, so RocksDB need not check each file for them. */
  private final ReadOptions withoutRangeDeletes = new ReadOptions().setIgnoreRangeDeletions(true);
  private final Consumer<DamagedException> damageListener;
  private final AtomicReference<@Nullable Snapshot> pinned = new AtomicReference<>();
  private final StaleRowFinder stalePayloads = new StaleRowFinder(() -> liveFiles(Family.PAYLOADS));

  private Database(Path directory, DiskFaultHook faultHook, RocksDB db, List<ColumnFamilyHandle> handles,
      DatabaseOptions setup, Consumer<DamagedException> damageListener) {
    this.directory = directory;
    this.faultHook = faultHook;
    this.db = db;
    this.setup = setup;
    this.damageListener = damageListener;
    for (Family family : Family.values()) {
      this.handles.put(family, handles.get(family.ordinal() + 1));
    }
  }

  /** As {@link #open(Path, Consumer)}, for a caller that stops after a failure. */
  public static Database open(Path directory) throws IOException {
    return open(directory, _ -> {});
  }

  public static Database open(Path directory, Consumer<DamagedException> damageListener) throws IOException {
    return open(directory, damageListener, DiskFaultHook.NONE);
  }

  /**
   * Opens or creates the database. Exception messages are one sentence that names the directory.
   *
   * @param damageListener notified of corruption on the thread that detects it, before that call fails; not for corruption
   *     found while opening
   * @param faultHook sees every change of its files
   * @throws DamagedException if its files are corrupt
   * @throws IOException for any other failure
   */
  public static Database open(Path directory, Consumer<DamagedException> damageListener, DiskFaultHook faultHook)
      throws IOException {
    NativeLibrary.load();
    Files.createDirectories(directory);
    requireManifest(directory);
    DatabaseOptions setup = new DatabaseOptions(compactionBytes(directory));
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try {
      RocksDB db = RocksDB.open(setup.options, directory.toString(), setup.families, handles);
      return new Database(directory, faultHook, db, handles, setup, damageListener);
    } catch (RocksDBException e) {
      setup.close();
      throw DamagedTables.find(directory, e)
          .<IOException>map(
              clause -> new DamagedException("store " + directory + " cannot be opened: " + clause, e))
          .orElseGet(() -> failure("cannot be opened", directory, e));
    }
  }

  /** Less on a volume below 4 GiB, whose reserve is smaller too. */
  private static long compactionBytes(Path directory) {
    return Math.clamp(directory.toFile().getTotalSpace() / 16, MIN_COMPACTION_BYTES, MAX_COMPACTION_BYTES);
  }

  /**
   * Without CURRENT, RocksDB would start an empty database and delete all tables; if CURRENT names a missing manifest,
   * it would blame the manifest.
   */
  private static void requireManifest(Path directory) throws IOException {
    Path current = directory.resolve("CURRENT");
    String refused = "store " + directory + " cannot be opened: " + current;
    if (Files.exists(current)) {
      String manifest = Files.readString(current, ISO_8859_1).strip();
      if (MANIFEST.matcher(manifest).matches() && !Files.exists(directory.resolve(manifest))) {
        throw new DamagedException(refused + " refers to " + manifest + ", which is missing", null);
      }
      return;
    }
    try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, "{MANIFEST-*,*.sst}")) {
      if (left.iterator().hasNext()) {
        throw new DamagedException(refused + " is missing", null);
      }
    }
  }

  /**
   * Verifies the checksum of every block of a closed database, such as a copy, without writing to it.
   *
   * @param scratch a directory for RocksDB's own log
   * @throws DamagedException if a file is missing or corrupt; the message is one sentence that names the directory
   */
  public static void verify(Path directory, Path scratch) throws IOException {
    NativeLibrary.load();
    DatabaseOptions setup = new DatabaseOptions(MAX_COMPACTION_BYTES);
    setup.options.setDbLogDir(scratch.toString());
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try (RocksDB db = RocksDB.openReadOnly(setup.options, directory.toString(), setup.families, handles)) {
      try {
        db.verifyChecksum();
      } finally {
        handles.forEach(ColumnFamilyHandle::close);
      }
    } catch (RocksDBException e) {
      throw failure("failed verification", directory, e);
    } finally {
      setup.close();
    }
  }

  /** The value of a key, null when there is none. */
  public byte @Nullable [] get(Family family, byte[] key) {
    try {
      return db.get(handle(family), key);
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot be read", directory, e)));
    }
  }

  /** The values of these keys in order, null where absent. Faster than single lookups, especially with sorted keys. */
  public List<byte @Nullable []> getAll(Family family, List<byte[]> keys) {
    try {
      List<byte @Nullable []> values = new ArrayList<>(keys.size());
      values.addAll(db.multiGetAsList(withoutRangeDeletes, Collections.nCopies(keys.size(), handle(family)), keys));
      for (int i = 0; i < values.size(); i++) {
        if (values.get(i) == null) {
          // RocksDB also returns null for a read error. Only a single lookup tells them apart; filters make it cheap.
          values.set(i, db.get(handle(family), withoutRangeDeletes, keys.get(i)));
        }
      }
      return values;
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot be read", directory, e)));
    }
  }

  /** A cursor for looking up ascending keys in the current contents. */
  public ForwardCursor cursor(Family family) {
    return new ForwardCursor(read -> db.newIterator(handle(family), read),
        e -> new UncheckedIOException(report(failure("cannot be read", directory, e))));
  }

  /** Whether there is a value of a key; does not copy it. */
  public boolean has(Family family, byte[] key) {
    try {
      return db.get(handle(family), key, new byte[0]) != RocksDB.NOT_FOUND;
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot be read", directory, e)));
    }
  }

  /** What a scan calls for each row; return false to stop. */
  @FunctionalInterface
  public interface RowVisitor {
    /** Receives one row, in key order; the callee owns the arrays. */
    boolean visit(byte[] key, byte[] value);
  }

  /** Walks rows whose key starts with {@code prefix}, from {@code from} on, over one consistent view. */
  public void scan(Family family, byte[] prefix, byte[] from, RowVisitor row) {
    try (ReadOptions read = new ReadOptions()) {
      scan(family, prefix, from, row, read);
    }
  }

  public DatabaseSnapshot snapshot() {
    return new DatabaseSnapshot(this, db);
  }

  byte @Nullable [] get(Family family, byte[] key, ReadOptions read) {
    try {
      return db.get(handle(family), read, key);
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot be read", directory, e)));
    }
  }

  void scan(Family family, byte[] prefix, byte[] from, RowVisitor row, ReadOptions read) {
    try (RocksIterator rows = db.newIterator(handle(family), read)) {
      walk(rows, prefix, from, row);
    }
  }

  /** Walks the rows of many prefixes with one iterator, in key order, which is several times faster than a scan for each. */
  public void scanEach(Family family, List<byte[]> prefixes, RowVisitor row) {
    try (RocksIterator rows = db.newIterator(handle(family))) {
      prefixes.stream().sorted(Arrays::compareUnsigned).forEach(prefix -> walk(rows, prefix, prefix, row));
    }
  }

  private void walk(RocksIterator rows, byte[] prefix, byte[] from, RowVisitor row) {
    try {
      for (rows.seek(from); rows.isValid(); rows.next()) {
        byte[] key = rows.key();
        if (!startsWith(key, prefix) || !row.visit(key, rows.value())) {
          return;
        }
      }
      rows.status();
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot be read", directory, e)));
    }
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }

  /** Writes all changes atomically; faster if they are grouped by family and sorted by key. */
  public void write(List<Change> changes) throws IOException {
    faultHook.onStep(DiskStep.BEFORE_BATCH);
    try (WriteBatch batch = new WriteBatch()) {
      for (Change change : changes) {
        byte[] value = change.value();
        if (value == null) {
          batch.delete(handle(change.family()), change.key());
        } else {
          batch.put(handle(change.family()), change.key(), value);
        }
      }
      db.write(withoutWal, batch);
    } catch (RocksDBException e) {
      throw report(failure("cannot be written", directory, e));
    }
    faultHook.onStep(DiskStep.AFTER_BATCH);
  }

  /** Flushes and writes a consistent, fsynced copy to a directory that does not exist yet. */
  public void copyTo(Path copy) throws IOException {
    flush();
    try (Checkpoint checkpoint = Checkpoint.create(db)) {
      checkpoint.createCheckpoint(copy.toString());
    } catch (RocksDBException e) {
      throw report(failure("cannot be copied to " + copy, directory, e));
    }
    faultHook.onStep(DiskStep.COPY_WRITTEN);
    // Table files are hard links to files that RocksDB has synced; the rest are copies.
    FileTrees.forceAll(copy, file -> !file.toString().endsWith(".sst"));
    faultHook.onStep(DiskStep.COPY_FORCED);
  }

  /** Compacts a column family to the bottom level, so that its files hold no deleted or overwritten data. */
  public void compact(Family family) throws IOException {
    purge(family, KeyRange.ALL, new Cancellation());
  }

  /** As {@link #compact(Family)}, for a range of keys. */
  public void purge(Family family, KeyRange range, Cancellation cancellation) throws IOException {
    compact(family, range.from(), range.to(), BottommostLevelCompaction.kForce, cancellation);
  }

  /**
   * Splits a range into slices that can be rewritten one at a time on a filling disk, where snapshots must release the
   * old files in between. Returns the range itself if the disk has ample room.
   */
  public List<KeyRange> slices(Family family, KeyRange range) {
    return hasAmpleRoom(family) ? List.of(range) : range.split(files(family), compactionBytes(directory) / 2);
  }

  /** Whether the disk has room for two more copies of the family. */
  public boolean hasAmpleRoom(Family family) {
    return directory.toFile().getUsableSpace() > 2 * files(family).stream().mapToLong(TableFile::bytes).sum()
        + 8 * compactionBytes(directory);
  }

  private List<TableFile> files(Family family) {
    return liveFiles(family).stream().map(file -> new TableFile(file.smallestKey(), file.size())).toList();
  }

  private List<LiveFileMetaData> liveFiles(Family family) {
    byte[] name = family.label().getBytes(US_ASCII);
    return db.getLiveFilesMetaData().stream().filter(file -> Arrays.equals(file.columnFamilyName(), name)).toList();
  }

  public StaleRowFinder stalePayloads() {
    return stalePayloads;
  }

  /**
   * Keeps the newest write to each row in the files until {@link #unpinWrites} or {@link #close}, even if the row is
   * written again. Returns RocksDB's sequence number of the last. For one caller at a time.
   */
  public long pinWrites() {
    Snapshot snapshot = db.getSnapshot();
    if (!pinned.compareAndSet(null, snapshot)) {
      db.releaseSnapshot(snapshot);
      throw new IllegalStateException("store " + directory + " is already being erased");
    }
    return snapshot.getSequenceNumber();
  }

  public void unpinWrites() {
    Snapshot snapshot = pinned.getAndSet(null);
    if (snapshot != null) {
      db.releaseSnapshot(snapshot);
    }
  }

  /** Moves the files that hold a range to the bottom level, and rewrites only those that overlap others. */
  public void mergeDown(Family family, KeyRange range, Cancellation cancellation) throws IOException {
    compact(family, range.from(), range.to(), BottommostLevelCompaction.kSkip, cancellation);
  }

  /** Deletes the files that compactions have replaced; false if a scan still uses one of this family. */
  public boolean deleteReplacedFiles(Family family) {
    try {
      // In this order, because a file that the last scan releases becomes obsolete.
      boolean isUnused = db.getLongProperty(handle(family), "rocksdb.live-sst-files-size") == db
          .getLongProperty(handle(family), "rocksdb.total-sst-files-size");
      // Otherwise a file that a lookup used last stays until the next flush.
      db.disableFileDeletions();
      db.enableFileDeletions();
      return isUnused && db.getLongProperty("rocksdb.obsolete-sst-files-size") == 0;
    } catch (RocksDBException e) {
      throw new UncheckedIOException(report(failure("cannot delete its replaced files", directory, e)));
    }
  }

  /**
   * Frees the space of deleted rows in a range of keys. Writes each file once, so it needs no more free space than the
   * files that it replaces.
   */
  public void compact(Family family, byte @Nullable [] from, byte @Nullable [] to, Cancellation cancellation)
      throws IOException {
    compact(family, from, to, BottommostLevelCompaction.kForceOptimized, cancellation);
  }

  /** Deletes the compacted files that lie wholly in a range of keys. Only for a temporary copy: some rows remain. */
  public void discardFiles(Family family, byte[] from, byte[] to) throws IOException {
    try {
      db.deleteFilesInRanges(handle(family), List.of(from, to), /* includeEnd= */ false);
    } catch (RocksDBException e) {
      throw report(failure("cannot be shrunk", directory, e));
    }
  }

  /** Merges at most one sequence of {@link SmallFiles}, unless the disk is nearly full. */
  public void mergeSmallFiles(Family family) throws IOException {
    if (directory.toFile().getUsableSpace() < 4 * SmallFiles.MAX_BYTES) {
      return;
    }
    // On a small volume every file is small, and merging full ones would never end.
    long fileBytes = compactionBytes(directory) / 4;
    List<TableFile> selected = SmallFiles.select(files(family).stream()
        .map(file -> file.bytes() < fileBytes / 4 ? file : new TableFile(file.firstKey(), SmallFiles.SMALL_BYTES))
        .toList());
    if (!selected.isEmpty()) {
      compact(family, selected.getFirst().firstKey(), selected.getLast().firstKey(), new Cancellation());
    }
  }

  private void compact(Family family, byte @Nullable [] from, byte @Nullable [] to, BottommostLevelCompaction bottom,
      Cancellation cancellation) throws IOException {
    faultHook.onStep(DiskStep.BEFORE_COMPACTION);
    try (CompactRangeOptions options = new CompactRangeOptions().setBottommostLevelCompaction(bottom)
        .setExclusiveManualCompaction(false)) {
      cancellation.compactRange(db, handle(family), from, to, options);
    } catch (RocksDBException e) {
      throw report(failure("cannot be compacted", directory, e));
    }
    faultHook.onStep(DiskStep.AFTER_COMPACTION);
  }

  /** Flushes all column families atomically, while writes continue. */
  public void flush() throws IOException {
    faultHook.onStep(DiskStep.BEFORE_FLUSH);
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
      db.flush(flush, List.copyOf(handles.values()));
    } catch (RocksDBException e) {
      throw report(failure("cannot be flushed", directory, e));
    }
    faultHook.onStep(DiskStep.AFTER_FLUSH);
  }

  /** The size of its tables on disk. */
  public long bytes() {
    return sum("rocksdb.total-sst-files-size");
  }

  /** About what a flush would write now. */
  public long unflushedBytes() {
    return sum("rocksdb.cur-size-all-mem-tables");
  }

  /** Whether RocksDB is throttling or stalling writes because compaction is not keeping up. */
  public boolean isThrottlingWrites() {
    return sum("rocksdb.is-write-stopped") + sum("rocksdb.actual-delayed-write-rate") > 0;
  }

  private long sum(String property) {
    try {
      return db.getAggregatedLongProperty(property);
    } catch (RocksDBException e) {
      throw new IllegalStateException("unknown RocksDB property " + property, e);
    }
  }

  private ColumnFamilyHandle handle(Family family) {
    ColumnFamilyHandle handle = handles.get(family);
    if (handle == null) {
      throw new IllegalStateException("column family " + family + " is not open");
    }
    return handle;
  }

  /** Flushes and closes the database and all its handles. */
  @Override
  public void close() {
    try {
      flush();
    } catch (IOException e) {
      // Nothing is lost: what is not flushed is replayed from the Raft log.
      LOG.warn("{}", e.getMessage());
    } finally {
      unpinWrites();
      handles.values().forEach(ColumnFamilyHandle::close);
      db.close();
      withoutWal.close();
      withoutRangeDeletes.close();
      setup.close();
    }
  }

  private IOException report(IOException failure) {
    if (failure instanceof DamagedException damaged) {
      damageListener.accept(damaged);
    }
    return failure;
  }

  private static IOException failure(String what, Path directory, RocksDBException e) {
    return failure("store " + directory + " " + what, e);
  }

  /** A one-sentence exception for a failure, which distinguishes corruption from other errors. */
  static IOException failure(String what, RocksDBException e) {
    String message = what + ": " + describe(e);
    return isDamage(e) ? new DamagedException(message, e) : new IOException(message, e);
  }

  /** A missing file that the manifest names is corruption too, although RocksDB reports an I/O error. */
  private static boolean isDamage(RocksDBException e) {
    Status status = e.getStatus();
    return status != null && (status.getCode() == Status.Code.Corruption
        || status.getCode() == Status.Code.IOError && String.valueOf(e.getMessage()).contains("No such file"));
  }

  /** RocksDB's message as one clause. */
  static String describe(RocksDBException e) {
    return String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " ").replaceAll("\\.+$", "");
  }
}
