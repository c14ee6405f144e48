package io.spike.store.log;

import io.spike.store.rocks.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Groups the rows of a backup into numbered {@link LogChunk}s. Not thread-safe. */
final class ChunkWriter {

  /** Maximum bytes of rows in a chunk, unless a single row is larger. */
  static final int MAX_BYTES = 1 << 20;

  private final byte[] backupId;
  private final LogCopy.Sink sink;
  private final List<Change> rows = new ArrayList<>();
  private long number;
  private long bytes;

  ChunkWriter(byte[] backupId, LogCopy.Sink sink) {
    this.backupId = backupId;
    this.sink = sink;
  }

  void add(Change row) throws IOException {
    int size = row.key().length + Objects.requireNonNull(row.value()).length;
    if (bytes + size > MAX_BYTES) {
      flush();
    }
    rows.add(row);
    bytes += size;
  }

  void flush() throws IOException {
    if (!rows.isEmpty()) {
      sink.accept(new LogChunk(backupId, number++, List.copyOf(rows), new byte[0]));
      rows.clear();
      bytes = 0;
    }
  }

  void finish(LogState state) throws IOException {
    flush();
    sink.accept(new LogChunk(backupId, number, List.of(), state.encode()));
  }
}
