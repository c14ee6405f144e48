package io.spike.store.crypto;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The public hashes of all Shamir shards of one root key, by which a submitted shard is verified. Immutable.
 *
 * @param clusterId the cluster's random ID
 * @param rootEpoch epoch of the share set, unsigned
 * @param threshold number of shards needed to reconstruct the key
 * @param shards one commitment per shard, index 1 first
 */
public record ShareCommitments(byte[] clusterId, int rootEpoch, int threshold, List<ShardCommitment> shards) {

  /** Copies; throws {@link IllegalArgumentException} unless 1 ≤ threshold ≤ shards ≤ 255. */
  public ShareCommitments {
    clusterId = clusterId.clone();
    shards = List.copyOf(shards);
    if (threshold < 1 || threshold > shards.size() || shards.size() > 255) {
      throw new IllegalArgumentException("invalid share set of " + threshold + " of " + shards.size()
          + " shards: expected 1 <= threshold <= shards <= 255");
    }
  }

  /** The commitments to {@code shards}, which have indexes 1, 2, 3...; the caller keeps ownership of them. */
  public static ShareCommitments of(byte[] clusterId, int rootEpoch, int threshold, List<SecretBytes> shards) {
    var commitments = new ArrayList<ShardCommitment>();
    for (int i = 0; i < shards.size(); i++) {
      commitments.add(ShardCommitment.of(clusterId, rootEpoch, i + 1, shards.get(i)));
    }
    return new ShareCommitments(clusterId, rootEpoch, threshold, commitments);
  }

  /** As the state holds them: 32 bytes each, index 1 first. */
  public static ShareCommitments ofStored(byte[] clusterId, int rootEpoch, int threshold, List<byte[]> shards) {
    return new ShareCommitments(clusterId, rootEpoch, threshold,
        shards.stream().map(ShardCommitment::ofBytes).toList());
  }

  /** For the state: 32 bytes each, index 1 first. */
  public List<byte[]> stored() {
    return shards.stream().map(ShardCommitment::bytes).toList();
  }

  /** A copy. */
  @Override
  public byte[] clusterId() {
    return clusterId.clone();
  }

  /** The index of the commitment that {@code shard} matches; empty for a wrong, stale or foreign shard. */
  public OptionalInt indexOf(SecretBytes shard) {
    for (int index = 1; index <= shards.size(); index++) {
      if (ShardCommitment.of(clusterId, rootEpoch, index, shard).equals(shards.get(index - 1))) {
        return OptionalInt.of(index);
      }
    }
    return OptionalInt.empty();
  }

  /** Shows only numbers. */
  @Override
  public String toString() {
    return "ShareCommitments[root epoch " + Integer.toUnsignedString(rootEpoch) + ", " + threshold + " of "
        + shards.size() + "]";
  }
}
