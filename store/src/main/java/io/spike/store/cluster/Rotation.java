package io.spike.store.cluster;

/**
 * A root key rotation in progress. Either root key unseals the store until it is closed. Immutable.
 *
 * @param previousEpoch the epoch being replaced
 * @param shardsDistributed whether every Keeper (a server that holds one Shamir shard) is known to have held its shard
 *     of the new root key
 * @param remainingKeyRows number of wrapped-key rows still under the old root key
 * @param skipsRecoveryShards whether the rotation may close before recovery shards of the new root key are issued
 */
public record Rotation(RootEpoch previousEpoch, boolean shardsDistributed, long remainingKeyRows,
    boolean skipsRecoveryShards) {

  Rotation withDistributed() {
    return new Rotation(previousEpoch, true, remainingKeyRows, skipsRecoveryShards);
  }

  Rotation withRewrapped(int rows) {
    return new Rotation(previousEpoch, shardsDistributed, remainingKeyRows - rows, skipsRecoveryShards);
  }
}
