package io.spike.store.log;

import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.SegmentTruncation;
import io.spike.store.segment.Tile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time copy of a log, to be written to a backup as {@link LogChunk}s. Like the log, it holds only ciphertext
 * and blinded names. Not thread-safe.
 */
public final class LogCopy implements AutoCloseable {

  /**
   * Heads (the stored current state of objects) first, so that a reader has the checkpoint before the entries that it
   * covers.
   */
  private static final List<Family> FAMILIES = List.of(Family.HEADS, Family.KEYS, Family.REQUESTS, Family.PAYLOADS);
  /** In a compacted log, these also change the segments and summaries of earlier entries. */
  private static final Set<EntryKind> IRREVERSIBLE_IF_COMPACTED = EnumSet.of(EntryKind.TENANT_KEY_ROTATED,
      EntryKind.TENANT_ERASED);
  /**
   * Kinds that irreversibly change or remove the keys or ciphertext of earlier entries. Destroying single values is not
   * among them: readers expect that a value may be missing.
   */
  private static final Set<EntryKind> IRREVERSIBLE_KINDS = EnumSet.of(EntryKind.KEYS_REWRAPPED,
      EntryKind.ROOT_ROTATION_CLOSED,
      EntryKind.PAYLOADS_ENCRYPTED_ANEW, EntryKind.TENANT_KEY_RETIRED, EntryKind.TENANT_KEYS_MOVED,
      EntryKind.TENANT_KEYS_ERASED, EntryKind.TENANT_PAYLOADS_ERASED);

  private final LogState state;
  private final Rows rows;
  private final AutoCloseable resource;

  @FunctionalInterface
  private interface Rows {
    void scan(Family family, byte[] from, Database.RowVisitor row);
  }

  /** Receives the chunks in order. */
  @FunctionalInterface
  public interface Sink {
    void accept(LogChunk chunk) throws IOException;
  }

  /** A later entry has removed what the earlier state needs. An older copy of the log may still have it. */
  public static final class IrreversibleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private IrreversibleException(String message) {
      super(message);
    }
  }

  private LogCopy(LogState state, Rows rows, AutoCloseable resource) {
    this.state = state;
    this.rows = rows;
    this.resource = resource;
  }

  LogCopy(LogState state, StoreSnapshot snapshot) {
    this(state, snapshot::scan, snapshot);
  }

  /**
   * The log as of an earlier entry, without later writes. Values destroyed since then are missing.
   *
   * @param log must not change meanwhile; the caller keeps ownership
   * @param scratch a directory that does not exist yet; the caller deletes it
   * @throws IllegalArgumentException if that state cannot be reconstructed; the message is one sentence
   */
  public static LogCopy asOf(LogStore log, long sequence, Path scratch) throws IOException {
    long end = log.state().sequence();
    if (sequence < 1 || sequence > end) {
      throw new IllegalArgumentException("entry " + sequence + " is not in the backup, which has entries 1 to " + end);
    }
    long last = lastRestorable(log, sequence);
    requireReversible(log, last);
    Database past = Database.open(scratch);
    try {
      LogState pastState = EventLogReplay.replay(log, last, past, EnumSet.of(Family.HEADS, Family.REQUESTS));
      if (pastState.cluster() == null || !pastState.cluster().shardsDistributed()) {
        throw new IllegalArgumentException("entry " + sequence + " predates the end of cluster initialization");
      }
      requireRecordsNotErased(log, last);
      if (log.storage().packedUpTo() > 0 || log.storage().pendingBytes() > 0) {
        new SegmentTruncation(log.segments(), last, pastState.tenants().keySet()).copyTo(past);
      }
      return new LogCopy(pastState, (family, from, row) -> {
        boolean[] stopped = {false};
        if (family == Family.KEYS || family == Family.PAYLOADS || family == Family.ENTRIES) {
          log.rows.scan(family, new byte[0], from, (key, value) -> {
            if (Long.compareUnsigned(ByteBuffer.wrap(Arrays.copyOf(key, Long.BYTES)).getLong(), last) > 0) {
              return false;
            }
            stopped[0] = !row.visit(key, value);
            return !stopped[0];
          });
        }
        if (!stopped[0]) {
          past.scan(family, new byte[0], from, row);
        }
      }, past);
    } catch (IOException | RuntimeException e) {
      past.close();
      throw e;
    }
  }

  /**
   * Like the other {@code asOf}, from an older copy of the log, but without the values that {@code latest} has lost. The
   * caller must still erase the tenants, and replace the records, that were erased since.
   */
  public static LogCopy asOf(LogStore older, LogStore latest, long sequence, Path scratch) throws IOException {
    long last = lastRestorable(latest, sequence);
    if (!Arrays.equals(older.tree().root(last), latest.tree().root(last))) {
      throw new IllegalArgumentException("the older backup has other entries than the latest one; check the target");
    }
    LogCopy copy = asOf(older, last, scratch);
    return new LogCopy(copy.state, (family, from, row) -> copy.rows.scan(family, from,
        (key, value) -> (family == Family.PAYLOADS && isRemovedValue(key, older, latest)) || row.visit(key, value)),
        copy);
  }

  private static boolean isRemovedValue(byte[] key, LogStore older, LogStore latest) {
    if (key.length != Long.BYTES + 1 || SegmentKeys.table(key) != 0 || key[Long.BYTES] != PayloadType.VALUE.code()
        || latest.rows.has(Family.PAYLOADS, key)) {
      return false;
    }
    // Audit records may only have been packed, and policies leave with their tenant's erasure.
    Subject subject = older.requireEntry(ByteBuffer.wrap(key).getLong()).header().kind().subject();
    return subject == Subject.SECRET || subject == Subject.NOTE;
  }

  /** Includes a proposal's entries either all or not at all, and ends where the tree's hashes are still known. */
  private static long lastRestorable(LogStore log, long sequence) {
    Header header = log.entryAtOrAfter(sequence).header();
    if (header.sequence() > sequence) {
      Tile tile = log.segments().tile(sequence).orElseThrow();
      return tile.upTo(sequence).map(Tile::last).orElse(tile.first() - 1);
    }
    return header.ordinal() == header.commandCount() - 1 ? sequence : sequence - header.ordinal() - 1;
  }

  private static void requireReversible(LogStore log, long last) {
    boolean compacted = log.storage().packedUpTo() > 0;
    AtomicReference<@Nullable Header> newest = new AtomicReference<>();
    log.rows.scan(Family.ENTRIES, new byte[0], RowKeys.entry(last + 1), (_, stored) -> {
      Header header = EntryCodec.header(stored);
      if (IRREVERSIBLE_KINDS.contains(header.kind())
          || (compacted && IRREVERSIBLE_IF_COMPACTED.contains(header.kind()))) {
        newest.set(header);
      }
      return true;
    });
    Header found = newest.get();
    if (found != null) {
      throw new IrreversibleException("entry " + found.sequence() + " (" + found.kind().label()
          + ") permanently changed or removed earlier keys or values, so this backup cannot be restored "
          + "to an earlier position; restore to that entry or later");
    }
  }

  /** Unlike a destroyed value, a record without its content could not be read or replaced. */
  private static void requireRecordsNotErased(LogStore log, long last) {
    long[] firstReplacement = {Long.MAX_VALUE};
    long[] erasedUpTo = {0};
    log.rows.scan(Family.ENTRIES, new byte[0], RowKeys.entry(last + 1), (_, stored) -> {
      Header header = EntryCodec.header(stored);
      long previous = header.previousSequence();
      if (header.kind() == EntryKind.NOTE_WRITTEN && previous <= last && log.entryBytes(previous).isPresent()
          && !log.hasPayload(previous, PayloadType.VALUE)) {
        firstReplacement[0] = Math.min(firstReplacement[0], header.sequence());
      } else if (header.kind() == EntryKind.LOG_COMPACTED) {
        erasedUpTo[0] = Math.max(erasedUpTo[0],
            SegmentEvent.replacedRecordsErasedUpTo(EntryCodec.decode(stored).event()));
      }
      return true;
    });
    if (firstReplacement[0] <= erasedUpTo[0]) {
      throw new IrreversibleException(
          "the transit keys or secret IDs of that time were erased 30 days after they had been replaced; restore to entry "
              + erasedUpTo[0] + " or later");
    }
  }

  public LogState state() {
    return state;
  }

  /**
   * Passes all chunks to {@code sink}.
   *
   * @param backupId the backup ID for each chunk, 32 bytes
   * @throws IllegalStateException if the snapshot was closed meanwhile
   * @throws java.io.UncheckedIOException if the store cannot be read
   */
  public void writeChunks(byte[] backupId, Sink sink) throws IOException {
    ChunkWriter chunks = new ChunkWriter(backupId, sink);
    for (Family family : FAMILIES) {
      forEachRow(family, new byte[0], _ -> true, chunks::add);
      chunks.flush();
    }
    // Each tile precedes the entries that remain in its range, so that a reader can check them without holding either.
    long[] next = {1};
    forEachRow(Family.MERKLE, SegmentKeys.prefix(SegmentKeys.TILE), _ -> true, tile -> {
      long last = SegmentKeys.fields(tile.key()).getLong();
      chunks.add(tile);
      forEachRow(Family.ENTRIES, RowKeys.entry(next[0]), key -> ByteBuffer.wrap(key).getLong() <= last, chunks::add);
      next[0] = last + 1;
    });
    forEachRow(Family.ENTRIES, RowKeys.entry(next[0]), _ -> true, chunks::add);
    chunks.finish(state);
  }

  @FunctionalInterface
  private interface RowSink {
    void accept(Change row) throws IOException;
  }

  /** Reads in batches, so that a slow sink does not hold the database. */
  private void forEachRow(Family family, byte[] from, Predicate<byte[]> isInRange, RowSink sink) throws IOException {
    List<Change> batch = nextRows(family, from, isInRange);
    while (!batch.isEmpty()) {
      for (Change row : batch) {
        sink.accept(row);
      }
      byte[] last = batch.getLast().key();
      batch = nextRows(family, Arrays.copyOf(last, last.length + 1), isInRange);
    }
  }

  private List<Change> nextRows(Family family, byte[] from, Predicate<byte[]> isInRange) {
    List<Change> batch = new ArrayList<>();
    long[] bytes = new long[1];
    rows.scan(family, from, (key, value) -> {
      bytes[0] += key.length + value.length;
      if (!isInRange.test(key) || (!batch.isEmpty() && bytes[0] > ChunkWriter.MAX_BYTES)) {
        return false;
      }
      batch.add(Change.put(family, key, value));
      return true;
    });
    return batch;
  }

  @Override
  public void close() throws IOException {
    try {
      resource.close();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("cannot release the copied rows", e);
    }
  }
}
