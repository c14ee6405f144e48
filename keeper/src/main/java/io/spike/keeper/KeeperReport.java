package io.spike.keeper;

import io.spike.api.KeeperState;
import java.net.URI;

/**
 * Whether one Keeper server holds its shard of the root key, for status and logs.
 *
 * @param index its position in the configured list, from 1
 * @param address its https URL
 * @param state the state of its shard at the last check
 * @param detail one sentence if something is wrong, otherwise empty
 * @param wrongShardCount how often it returned a wrong shard since this node began reconciling Keepers; a wrong shard
 *     is replaced at once, so {@code state} seldom shows it
 * @param storage whether its shard would survive its restart
 */
public record KeeperReport(int index, URI address, KeeperState state, String detail, int wrongShardCount,
    StorageReport storage) {

  /** With unknown storage. */
  public KeeperReport(int index, URI address, KeeperState state, String detail, int wrongShardCount) {
    this(index, address, state, detail, wrongShardCount, StorageReport.UNKNOWN);
  }

  static KeeperReport unknown(KeeperClient keepers, int index) {
    return new KeeperReport(index, keepers.address(index), KeeperState.UNKNOWN, "", 0);
  }

  static KeeperReport of(KeeperClient keepers, int index, KeeperState state) {
    return new KeeperReport(index, keepers.address(index), state, "", 0, keepers.storage(index));
  }

  static KeeperReport failed(KeeperClient keepers, int index, KeeperException failure) {
    if (failure.kind() == KeeperException.Kind.HOLDS_ANOTHER) {
      return wrongShard(keepers, index, failure.getMessage()
          + ", of a later root key; if no other cluster needs it, delete its shard file, if any, and restart it");
    }
    // A Keeper that sends invalid responses counts as unreachable.
    return new KeeperReport(index, keepers.address(index), KeeperState.UNREACHABLE,
        String.valueOf(failure.getMessage()), 0);
  }

  static KeeperReport wrongShard(KeeperClient keepers, int index, String reason) {
    return new KeeperReport(index, keepers.address(index), KeeperState.WRONG_SHARD, reason, 0, keepers.storage(index));
  }

  KeeperReport withWrongShardCount(int count) {
    return new KeeperReport(index, address, state, detail, count, storage);
  }
}
