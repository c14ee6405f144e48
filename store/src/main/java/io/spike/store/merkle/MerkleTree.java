package io.spike.store.merkle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes roots and proofs for any tree size up to the current one from stored complete subtrees (RFC 9162, section
 * 2.1).
 *
 * <p>A complete subtree never changes, so every earlier tree consists of nodes of the current one plus a few hashes:
 * each method reads at most O(log² size) nodes. Thread-safe if the node source is.
 *
 * <p>Sizes and indexes range from 0 to 2^62. A size beyond the stored leaves throws {@link IllegalStateException},
 * since a node is missing.
 */
public final class MerkleTree {

  private final Nodes nodes;

  /** The source of the nodes of complete subtrees. */
  @FunctionalInterface
  public interface Nodes {
    /**
     * The hash over the 2^level leaves from {@code index} · 2^level on; null when it is not there.
     *
     * @param level 0 for leaves
     */
    byte @Nullable [] get(int level, long index);
  }

  /**
   * A node to store.
   *
   * @param level 0 for leaves
   * @param index among the nodes of its level, from 0
   * @param hash 32 bytes, not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Node(int level, long index, byte[] hash) {

    /** The size of the tree that ends with this node. */
    public long end() {
      return (index + 1) << level;
    }
  }

  public MerkleTree(Nodes nodes) {
    this.nodes = nodes;
  }

  /** An in-memory tree over these leaf hashes. */
  public static MerkleTree of(List<byte[]> leaves) {
    Map<Long, byte[]> nodes = new HashMap<>();
    MerkleTree tree = new MerkleTree((level, index) -> nodes.get(((long) level << 32) | index));
    for (int i = 0; i < leaves.size(); i++) {
      tree.append(i, leaves.get(i)).forEach(node -> nodes.put(((long) node.level << 32) | node.index, node.hash));
    }
    return tree;
  }

  /**
   * The nodes that leaf {@code index} completes, starting with the leaf itself; two on average. The caller stores them.
   *
   * @param index the tree's size before the append
   * @param leaf {@link TreeHash#leaf} of the entry
   */
  public List<Node> append(long index, byte[] leaf) {
    return append(new Node(0, index, leaf));
  }

  /** The same for a whole subtree that starts at the tree's end. */
  public List<Node> append(Node subtree) {
    List<Node> complete = new ArrayList<>();
    byte[] hash = subtree.hash;
    int level = subtree.level;
    complete.add(subtree);
    for (long at = subtree.index; (at & 1) == 1; at >>= 1) {
      hash = TreeHash.node(node(level, at - 1), hash);
      level++;
      complete.add(new Node(level, at >> 1, hash));
    }
    return complete;
  }

  /** The root over the first {@code size} leaves. */
  public byte[] root(long size) {
    if (size < 0) {
      throw new IllegalArgumentException("tree size " + size + " is negative");
    }
    return size == 0 ? TreeHash.empty() : hash(0, size);
  }

  /**
   * The inclusion proof of leaf {@code index} in the tree of {@code size} leaves: siblings from the leaf up, 32 bytes each
   * (RFC 9162, section 2.1.3.1).
   *
   * @throws IllegalArgumentException unless 0 ≤ index &lt; size
   */
  public List<byte[]> inclusionProof(long index, long size) {
    if (index < 0 || index >= size) {
      throw new IllegalArgumentException("leaf " + index + " is not in a tree of size " + size);
    }
    List<byte[]> path = new ArrayList<>();
    inclusionProof(index, 0, size, path);
    return path;
  }

  private void inclusionProof(long index, long begin, long end, List<byte[]> path) {
    if (end - begin == 1) {
      return;
    }
    long middle = begin + split(end - begin);
    if (index < middle) {
      inclusionProof(index, begin, middle, path);
      path.add(hash(middle, end));
    } else {
      inclusionProof(index, middle, end, path);
      path.add(hash(begin, middle));
    }
  }

  /**
   * A multi-leaf proof: the hashes, left to right, of the subtrees that contain none of {@code leaves}. Together with
   * those leaves they yield the root.
   *
   * @param leaves indexes, from 0
   * @throws IllegalArgumentException if a leaf is not below {@code size}, which must be at least 1
   */
  public List<byte[]> multiProof(SortedSet<Long> leaves, long size) {
    if (size < 1 || !leaves.isEmpty() && (leaves.first() < 0 || leaves.last() >= size)) {
      throw new IllegalArgumentException("not all leaves are in a tree of size " + size);
    }
    List<byte[]> hashes = new ArrayList<>();
    multiProof(leaves, 0, size, hashes);
    return hashes;
  }

  private void multiProof(SortedSet<Long> leaves, long begin, long end, List<byte[]> hashes) {
    if (leaves.isEmpty()) {
      hashes.add(hash(begin, end));
    } else if (end - begin > 1) {
      long middle = begin + split(end - begin);
      multiProof(leaves.headSet(middle), begin, middle, hashes);
      multiProof(leaves.tailSet(middle), middle, end, hashes);
    }
  }

  /**
   * The proof that the tree of {@code size} leaves begins with the tree of {@code first} (RFC 9162, section 2.1.4.1).
   *
   * @return empty when the two are the same
   * @throws IllegalArgumentException unless 0 &lt; first ≤ size
   */
  public List<byte[]> consistencyProof(long first, long size) {
    if (first <= 0 || first > size) {
      throw new IllegalArgumentException("a tree of size " + size + " cannot extend a tree of size " + first);
    }
    List<byte[]> proof = new ArrayList<>();
    consistencyProof(first, 0, size, true, proof);
    return proof;
  }

  private void consistencyProof(long first, long begin, long end, boolean known, List<byte[]> proof) {
    if (begin + first == end) {
      // The verifier already has the subtree that is the whole first tree.
      if (!known) {
        proof.add(hash(begin, end));
      }
      return;
    }
    long split = split(end - begin);
    long middle = begin + split;
    if (first <= split) {
      consistencyProof(first, begin, middle, known, proof);
      proof.add(hash(middle, end));
    } else {
      consistencyProof(first - split, middle, end, false, proof);
      proof.add(hash(begin, middle));
    }
  }

  /** MTH(D[begin:end]); {@code begin} is a multiple of the largest power of two in the range, as all recursions keep it. */
  private byte[] hash(long begin, long end) {
    long size = end - begin;
    if (Long.bitCount(size) == 1) {
      int level = Long.numberOfTrailingZeros(size);
      return node(level, begin >> level);
    }
    long middle = begin + split(size);
    return TreeHash.node(hash(begin, middle), hash(middle, end));
  }

  /** The largest power of two below {@code size}, which is above 1. */
  private static long split(long size) {
    return Long.highestOneBit(size - 1);
  }

  /** The hash of a complete subtree. */
  public byte[] node(int level, long index) {
    byte[] hash = nodes.get(level, index);
    if (hash == null) {
      throw new IllegalStateException("node " + index + " of level " + level + " is missing from the Merkle tree");
    }
    return hash;
  }
}
