package io.spike.store.log;

import io.spike.store.entry.Blinded;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The progress of restoring a backup into an empty log. Chunks are accepted in order, each once; a repeated chunk
 * changes nothing. The log accepts nothing else until the last one arrives. Immutable.
 *
 * @param backup the backup ID, 32 bytes
 * @param next number of the next expected chunk
 * @param entries sequence of the newest restored entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record RestoreProgress(byte[] backup, long next, long entries) {

  /** The row in {@code meta}: 32 bytes, u64 next, u64 entries. */
  private byte[] encode() {
    return ByteBuffer.allocate(LogChunk.ID + 2 * Long.BYTES).put(backup).putLong(next).putLong(entries).array();
  }

  /** Decodes the row; null if no restore has begun. */
  static @Nullable RestoreProgress of(byte @Nullable [] row) {
    if (row == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    byte[] backup = new byte[LogChunk.ID];
    in.get(backup);
    return new RestoreProgress(backup, in.getLong(), in.getLong());
  }

  /** Whether this chunk was already accepted. */
  static boolean isAccepted(@Nullable RestoreProgress progress, LogChunk chunk) {
    return progress != null && Arrays.equals(progress.backup, chunk.backup()) && chunk.number() < progress.next;
  }

  /** Why the chunk is rejected; empty if it is the expected one. */
  static Optional<Refusal> refusal(@Nullable RestoreProgress progress, LogChunk chunk) {
    if (progress == null) {
      return chunk.number() == 0 ? Optional.empty() : Optional.of(new Refusal.NothingNew());
    }
    if (!Arrays.equals(progress.backup, chunk.backup())) {
      return Optional.of(new Refusal.AlreadyInitialized());
    }
    return chunk.number() == progress.next ? Optional.empty() : Optional.of(new Refusal.NothingNew());
  }

  /**
   * Stages the rows of the expected chunk and the Merkle nodes that its entries complete.
   *
   * @return false if its entries do not continue the previous ones; {@code changes} must then be discarded
   */
  static boolean stage(@Nullable RestoreProgress progress, LogChunk chunk, Transaction changes) {
    long entries = progress == null ? 0 : progress.entries;
    for (Change row : chunk.rows()) {
      if (row.family() == Family.META || row.family() == Family.MERKLE) {
        return false;
      }
      changes.stage(row);
      if (row.family() == Family.ENTRIES) {
        byte[] stored = row.value();
        entries++;
        if (stored == null || !Arrays.equals(row.key(), Keys.entry(entries))) {
          return false;
        }
        TreeFill.nodes(changes, entries, TreeHash.leaf(stored)).forEach(changes::stage);
      }
    }
    changes.stage(Change.put(Family.META, Keys.RESTORE_PROGRESS,
        new RestoreProgress(chunk.backup(), chunk.number() + 1, entries).encode()));
    return true;
  }

  /** The request ID of the entry that completes the restore; the same on all nodes. */
  static Blinded request(LogChunk last) {
    return Blinded.of(Arrays.copyOf(last.backup(), Blinded.BYTES));
  }
}
