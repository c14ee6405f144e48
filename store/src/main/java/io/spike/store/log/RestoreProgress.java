package io.spike.store.log;

import io.spike.store.entry.BlindedName;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.Tile;
import io.spike.store.segment.TiledNodes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The progress of restoring a backup into an empty log. Chunks are accepted in order, each once; a repeated chunk
 * changes nothing. The log accepts nothing else until the last one arrives. Immutable.
 *
 * @param backupId the backup ID, 32 bytes
 * @param nextChunk number of the next expected chunk
 * @param lastSequence sequence of the newest restored entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record RestoreProgress(byte[] backupId, long nextChunk, long lastSequence) {

  /** The row in {@code meta}: 32 bytes, u64 next, u64 entries. */
  private byte[] encode() {
    return ByteBuffer.allocate(LogChunk.ID_BYTES + 2 * Long.BYTES).put(backupId).putLong(nextChunk)
        .putLong(lastSequence).array();
  }

  /** Decodes the row; null if no restore has begun. */
  static @Nullable RestoreProgress of(byte @Nullable [] row) {
    if (row == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    byte[] backupId = new byte[LogChunk.ID_BYTES];
    in.get(backupId);
    return new RestoreProgress(backupId, in.getLong(), in.getLong());
  }

  /** Whether this chunk was already accepted. */
  static boolean isAccepted(@Nullable RestoreProgress progress, LogChunk chunk) {
    return progress != null && Arrays.equals(progress.backupId, chunk.backupId())
        && chunk.number() < progress.nextChunk;
  }

  /** Why the chunk is rejected; empty if it is the expected one. */
  static Optional<Refusal> checkOrder(@Nullable RestoreProgress progress, LogChunk chunk) {
    if (progress == null) {
      return chunk.number() == 0 ? Optional.empty() : Optional.of(new Refusal.NothingNew());
    }
    if (!Arrays.equals(progress.backupId, chunk.backupId())) {
      return Optional.of(new Refusal.AlreadyInitialized());
    }
    return chunk.number() == progress.nextChunk ? Optional.empty() : Optional.of(new Refusal.NothingNew());
  }

  /**
   * Stages the rows of the expected chunk and the Merkle nodes that its entries complete.
   *
   * @return false if its entries do not continue the previous ones; {@code changes} must then be discarded
   */
  static boolean stage(@Nullable RestoreProgress progress, LogChunk chunk, Transaction changes) {
    long lastSequence = progress == null ? 0 : progress.lastSequence;
    TiledNodes nodes = new TiledNodes(changes);
    for (Change row : chunk.rows()) {
      byte[] value = row.value();
      if (row.family() == Family.META || value == null) {
        return false;
      }
      changes.stage(row);
      if (row.family() == Family.MERKLE) {
        lastSequence = stageTile(row.key(), value, lastSequence, changes);
        if (lastSequence == 0) {
          return false;
        }
      } else if (row.family() == Family.ENTRIES) {
        long sequence = row.key().length == Long.BYTES ? ByteBuffer.wrap(row.key()).getLong() : 0;
        byte[] leaf = TreeHash.leaf(value);
        if (sequence == lastSequence + 1) {
          MerkleTreeWriter.appendLeaf(changes, ++lastSequence, leaf).forEach(changes::stage);
        } else if (sequence > 0 && sequence <= lastSequence && Arrays.equals(nodes.get(0, sequence - 1), leaf)) {
          changes.stage(Change.put(Family.MERKLE, RowKeys.merkleNode(0, sequence - 1), leaf));
        } else {
          return false;
        }
      }
    }
    changes.stage(Change.put(Family.META, RowKeys.RESTORE_PROGRESS,
        new RestoreProgress(chunk.backupId(), chunk.number() + 1, lastSequence).encode()));
    return true;
  }

  /** Returns the tile's last sequence; 0 if it is malformed or does not continue the tree. */
  private static long stageTile(byte[] key, byte[] value, long lastSequence, Transaction changes) {
    Tile tile;
    try {
      tile = Tile.decode(value);
    } catch (IllegalArgumentException _) {
      return 0;
    }
    if (tile.first() != lastSequence + 1 || !Arrays.equals(key, SegmentKeys.tile(tile.last()))) {
      return 0;
    }
    Transaction allNodes = new Transaction(changes::get, changes::scan);
    MerkleTree tree = MerkleTreeWriter.tree(allNodes);
    for (MerkleTree.Node subtree : tile.subtrees()) {
      for (MerkleTree.Node node : tree.append(subtree)) {
        Change put = Change.put(Family.MERKLE, RowKeys.merkleNode(node.level(), node.index()), node.hash());
        (tile.replaces(node.level(), node.index()) ? allNodes : changes).stage(put);
      }
    }
    return tile.last();
  }

  /** The request ID of the entry that completes the restore; the same on all nodes. */
  static BlindedName requestId(LogChunk last) {
    return BlindedName.of(Arrays.copyOf(last.backupId(), BlindedName.BYTES));
  }
}
