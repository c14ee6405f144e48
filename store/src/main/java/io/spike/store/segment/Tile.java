package io.spike.store.segment;

import io.spike.store.entry.Fields;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.TreeHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The permanent hashes of a packed range: {@code u64 first ‖ u64 time ‖ (u8 level ‖ [32] hash)*}.
 *
 * @param first sequence of the range's first entry
 * @param time log time of its last entry
 * @param subtrees consecutive complete subtrees that cover the range
 */
public record Tile(long first, long time, List<MerkleTree.Node> subtrees) {

  private static final int MAX_LEVEL = 32;

  /** Covers a range with the largest subtrees that cross none of {@code cuts}: tree sizes, ending with the range's. */
  static Tile of(MerkleTree tree, long first, long time, SortedSet<Long> cuts) {
    List<MerkleTree.Node> subtrees = new ArrayList<>();
    long size = first - 1;
    for (long cut : cuts) {
      while (size < cut) {
        int level = Math.min(Long.numberOfTrailingZeros(size), 63 - Long.numberOfLeadingZeros(cut - size));
        subtrees.add(new MerkleTree.Node(level, size >> level, tree.node(level, size >> level)));
        size += 1L << level;
      }
    }
    return new Tile(first, time, subtrees);
  }

  public long last() {
    return subtrees.getLast().end();
  }

  /** Whether all leaves of a node are in this range. */
  public boolean contains(int level, long index) {
    return (index << level) >= first - 1 && ((index + 1) << level) <= last();
  }

  /** Whether this tile replaces a node's row. Its topmost nodes keep theirs, so that most proofs read few tiles. */
  public boolean replaces(int level, long index) {
    return contains(level + 1, index >> 1);
  }

  /** The hash of a node; null if it is outside this range or inside one of the subtrees. */
  public byte @Nullable [] hash(int level, long index) {
    int at = Collections.binarySearch(subtrees, new MerkleTree.Node(level, index, new byte[0]),
        Comparator.comparingLong(MerkleTree.Node::end));
    if (at < 0 || subtrees.get(at).level() > level) {
      return null;
    }
    if (subtrees.get(at).level() == level) {
      return subtrees.get(at).hash();
    }
    byte[] left = hash(level - 1, 2 * index);
    byte[] right = hash(level - 1, 2 * index + 1);
    return left == null || right == null ? null : TreeHash.node(left, right);
  }

  /** The subtrees that end at or before {@code sequence}; empty if there is none. */
  public Optional<Tile> upTo(long sequence) {
    List<MerkleTree.Node> kept = subtrees.stream().takeWhile(node -> node.end() <= sequence).toList();
    return kept.isEmpty() ? Optional.empty() : Optional.of(new Tile(first, time, kept));
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(8 + 8 + subtrees.size() * (1 + TreeHash.BYTES)).putLong(first).putLong(time);
    subtrees.forEach(node -> out.put((byte) node.level()).put(node.hash()));
    return out.array();
  }

  /** Throws {@link IllegalArgumentException} for malformed bytes. */
  public static Tile decode(byte[] row) {
    if (row.length <= 16 || (row.length - 16) % (1 + TreeHash.BYTES) != 0) {
      throw new IllegalArgumentException("a tile is truncated");
    }
    ByteBuffer in = ByteBuffer.wrap(row);
    long first = in.getLong();
    long time = in.getLong();
    List<MerkleTree.Node> subtrees = new ArrayList<>();
    for (long size = first - 1; in.hasRemaining(); size = subtrees.getLast().end()) {
      int level = Byte.toUnsignedInt(in.get());
      if (level > Math.min(MAX_LEVEL, Long.numberOfTrailingZeros(size))) {
        throw new IllegalArgumentException("a tile has a misaligned subtree");
      }
      subtrees.add(new MerkleTree.Node(level, size >> level, Fields.readBytes(in, TreeHash.BYTES)));
    }
    return new Tile(first, time, subtrees);
  }
}
