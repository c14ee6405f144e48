package io.spike.store.segment;

import io.spike.store.merkle.MerkleTree;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import org.jspecify.annotations.Nullable;

/** Reads Merkle nodes from their own rows or, in packed ranges, from tiles. Thread-safe if the rows are. */
public final class TiledNodes implements MerkleTree.Nodes {

  private final Rows rows;
  private volatile @Nullable Tile lastUsed;

  public TiledNodes(Rows rows) {
    this.rows = rows;
  }

  @Override
  public byte @Nullable [] get(int level, long index) {
    byte[] hash = rows.get(Family.MERKLE, RowKeys.merkleNode(level, index));
    if (hash != null) {
      return hash;
    }
    Tile tile = lastUsed;
    if (tile == null || !tile.contains(level, index)) {
      tile = new SegmentCatalog(rows).tile((index + 1) << level).orElse(null);
      lastUsed = tile;
    }
    return tile == null ? null : tile.hash(level, index);
  }
}
