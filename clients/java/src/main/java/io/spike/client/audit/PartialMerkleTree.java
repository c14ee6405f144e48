package io.spike.client.audit;

import java.util.Deque;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Computes the log's Merkle root from some of its leaves and the hashes of the remaining subtrees; see docs/reference/verify.md,
 * section "Spans".
 */
final class PartialMerkleTree {

  private static final int HASH_BYTES = 32;

  private PartialMerkleTree() {}

  /**
   * The root over the leaves from {@code begin} (inclusive) to {@code end} (exclusive).
   *
   * @param leaves known leaf hashes by index, all within that range
   * @param siblings hashes of the subtrees with no known leaf, left to right; removed as they are used
   */
  static byte[] root(SortedMap<Long, byte[]> leaves, long begin, long end, Deque<byte[]> siblings)
      throws UnprovenException {
    if (leaves.isEmpty()) {
      byte[] hash = siblings.poll();
      if (hash == null || hash.length != HASH_BYTES) {
        throw new UnprovenException("the proof has the wrong length");
      }
      return hash;
    }
    if (end - begin == 1) {
      return Objects.requireNonNull(leaves.get(begin));
    }
    long middle = begin + Long.highestOneBit(end - begin - 1);
    return Sha256.of(new byte[]{1}, root(leaves.headMap(middle), begin, middle, siblings),
        root(leaves.tailMap(middle), middle, end, siblings));
  }
}
