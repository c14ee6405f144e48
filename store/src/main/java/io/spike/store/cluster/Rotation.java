package io.spike.store.cluster;

/**
 * A root key rotation in progress. Either root key unseals the store until it is closed. Immutable.
 *
 * @param from the epoch being replaced
 * @param distributed whether every Keeper is known to have held its shard of the new share set
 * @param remaining number of wrapped-key rows still under the old root key
 * @param dropsOldRecovery whether the rotation may close before recovery shards of the new share set are issued
 */
public record Rotation(RootEpoch from, boolean distributed, long remaining, boolean dropsOldRecovery) {

  Rotation withDistributed() {
    return new Rotation(from, true, remaining, dropsOldRecovery);
  }

  Rotation withRewrapped(int rows) {
    return new Rotation(from, distributed, remaining - rows, dropsOldRecovery);
  }
}
