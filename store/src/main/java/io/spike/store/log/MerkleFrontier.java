package io.spike.store.log;

import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.segment.SegmentKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches the newest complete node on each level of the Merkle tree, which is all that appending a leaf needs. Initially
 * empty. Not thread-safe.
 *
 * <p>A fault here would make higher nodes differ from those of other replicas, which the row comparison detects.
 */
final class MerkleFrontier {

  private static final int LEVELS = 64;

  /** The change that wrote the node, by level. */
  private final @Nullable Change[] nodeByLevel = new Change[LEVELS];

  /** The node under a key of {@link Family#MERKLE}; null when it is not on the frontier, or not known to be. */
  byte @Nullable [] get(byte[] key) {
    Change node = isNode(key) ? nodeByLevel[RowKeys.merkleLevel(key)] : null;
    return node != null && Arrays.equals(node.key(), key) ? node.value() : null;
  }

  /** Called with each change that was written, in the order of keys. */
  void onWritten(Change change) {
    if (change.family() == Family.MERKLE && !change.isDelete() && isNode(change.key())) {
      nodeByLevel[RowKeys.merkleLevel(change.key())] = change;
    }
  }

  private static boolean isNode(byte[] key) {
    return SegmentKeys.table(key) != SegmentKeys.TILE;
  }
}
