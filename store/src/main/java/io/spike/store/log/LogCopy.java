package io.spike.store.log;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A point-in-time copy of a log, to be written to a backup as {@link LogChunk}s. Like the log, it holds only ciphertext
 * and blinded names. Not thread-safe.
 */
public final class LogCopy implements AutoCloseable {

  /**
   * Heads (the stored current state of objects) first, so that a reader has the checkpoint before the entries that it
   * covers.
   */
  private static final List<Family> FAMILIES = List.of(Family.HEADS, Family.KEYS, Family.REQUESTS, Family.PAYLOADS,
      Family.ENTRIES);
  /**
   * Kinds that irreversibly change or remove the keys or ciphertext of earlier entries. Destroying single values is not
   * among them: readers expect that a value may be missing.
   */
  private static final Set<EntryKind> IRREVERSIBLE_KINDS = EnumSet.of(EntryKind.KEYS_REWRAPPED,
      EntryKind.ROOT_ROTATION_CLOSED,
      EntryKind.PAYLOADS_ENCRYPTED_ANEW, EntryKind.TENANT_KEY_RETIRED, EntryKind.TENANT_KEYS_MOVED,
      EntryKind.TENANT_KEYS_ERASED, EntryKind.TENANT_PAYLOADS_ERASED);
  /** Maximum bytes of rows in a chunk, unless a single row is larger. */
  private static final int MAX_CHUNK_BYTES = 1 << 20;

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
    Header header = log.requireEntry(sequence).header();
    // Include a proposal's entries either all or not at all.
    long last = header.ordinal() == header.commandCount() - 1 ? sequence : sequence - header.ordinal() - 1;
    for (long next = end; next > last; next--) {
      EntryKind kind = log.requireEntry(next).header().kind();
      if (IRREVERSIBLE_KINDS.contains(kind)) {
        throw new IllegalArgumentException("entry " + next + " (" + kind.label()
            + ") permanently changed or removed earlier keys or values, so this backup cannot be restored "
            + "to an earlier position; use an older backup");
      }
    }
    Database past = Database.open(scratch);
    try {
      LogState pastState = EventLogReplay.replay(log, last, past, EnumSet.of(Family.HEADS, Family.REQUESTS));
      if (pastState.cluster() == null || !pastState.cluster().shardsDistributed()) {
        throw new IllegalArgumentException("entry " + sequence + " predates the end of cluster initialization");
      }
      return new LogCopy(pastState, (family, from, row) -> {
        switch (family) {
          case HEADS, REQUESTS -> past.scan(family, new byte[0], from, row);
          default -> log.rows.scan(family, new byte[0], from,
              (key, value) -> ByteBuffer.wrap(key).getLong() <= last && row.visit(key, value));
        }
      }, past);
    } catch (IOException | RuntimeException e) {
      past.close();
      throw e;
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
    long number = 0;
    for (Family family : FAMILIES) {
      byte[] from = {};
      for (List<Change> batch = nextRows(family, from); !batch.isEmpty(); batch = nextRows(family, from)) {
        sink.accept(new LogChunk(backupId, number++, batch, new byte[0]));
        byte[] last = batch.getLast().key();
        from = Arrays.copyOf(last, last.length + 1);
      }
    }
    sink.accept(new LogChunk(backupId, number, List.of(), state.encode()));
  }

  private List<Change> nextRows(Family family, byte[] from) {
    List<Change> batch = new ArrayList<>();
    long[] bytes = new long[1];
    rows.scan(family, from, (key, value) -> {
      bytes[0] += key.length + value.length;
      if (!batch.isEmpty() && bytes[0] > MAX_CHUNK_BYTES) {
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
