package io.spike.nexus.seal;

import io.spike.keeper.Shard;
import io.spike.keeper.ShareSet;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import java.util.List;

/**
 * Looks up the root key's Shamir share sets, one per key epoch: the commitments (hashes) that verify shards and, given
 * the root key, the shards. Keepers are the servers that each hold one shard.
 */
final class ShareSets {

  private ShareSets() {}

  /**
   * The commitments for verifying shards, current share set first. Empty until all Keepers have held a shard of the
   * first share set: until then they may hold Bootstrap's shards, and only the key-check value identifies the key.
   */
  static List<ShareCommitments> distributedCommitments(EventStore store) {
    Cluster cluster = store.state().cluster();
    return cluster == null || !cluster.shardsDistributed() ? List.of() : validCommitments(cluster);
  }

  /** The commitments of the share sets that can unseal the cluster, current one first. */
  static List<ShareCommitments> validCommitments(Cluster cluster) {
    return cluster.validRootEpochs().stream().map(epoch -> commitments(cluster, epoch)).toList();
  }

  static ShareCommitments commitments(Cluster cluster, RootEpoch epoch) {
    return ShareCommitments.ofStored(cluster.clusterId(), epoch.number(), epoch.threshold(), epoch.shardCommitments());
  }

  /**
   * All shards of an epoch, index 1 first, for the caller to close; none when the store is sealed.
   *
   * @throws IllegalStateException when the epoch is not open any more
   */
  static List<Shard> shards(EventStore store, RootEpoch epoch) {
    try (SecretBytes key = RootKeyAccess.of(store).copy(epoch.number());
        ShareSet shareSet = new ShareSet(epoch.threshold(), epoch.shares(),
            RootKeyAccess.of(store).coefficients(epoch.number()))) {
      return shareSet.shards(key);
    } catch (SealedException _) {
      return List.of();
    }
  }
}
