package io.spike.store.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;

/**
 * The stored state of the log's checkpoints: the newest signed Merkle tree head and the entry that recorded it.
 * Immutable.
 *
 * @param lastSequence sequence of the entry with the newest checkpoint, 0 for none
 * @param treeSize number of entries covered by the newest checkpoint, 0 for none
 * @param time log time of the entry with the newest checkpoint, nanoseconds since 1970-01-01T00:00:00Z, 0 for none
 * @param checkpoint the newest, as {@link SignedCheckpoint#note} writes it; empty for none
 */
public record CheckpointState(long lastSequence, long treeSize, long time, String checkpoint) {

  private static final int FORMAT = 1;

  public static final CheckpointState EMPTY = new CheckpointState(0, 0, 0, "");

  public CheckpointState evolve(Header header, LogEvent.Checkpointed event) {
    String note = event.checkpoint();
    long covered = SignedCheckpoint.parse(note)
        .orElseThrow(() -> new IllegalArgumentException("entry " + header.sequence() + " contains no checkpoint"))
        .checkpoint().size();
    return new CheckpointState(header.sequence(), covered, header.logTime(), note);
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    byte[] text = checkpoint.getBytes(UTF_8);
    return ByteBuffer.allocate(2 + 8 * 3 + 4 + text.length).putShort((short) FORMAT).putLong(lastSequence)
        .putLong(treeSize)
        .putLong(time).putInt(text.length).put(text).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static CheckpointState decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "log head");
    long lastSequence = in.getLong();
    long treeSize = in.getLong();
    long time = in.getLong();
    byte[] text = new byte[in.getInt()];
    in.get(text);
    return new CheckpointState(lastSequence, treeSize, time, new String(text, UTF_8));
  }
}
