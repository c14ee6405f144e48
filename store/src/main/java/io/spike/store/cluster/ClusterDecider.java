package io.spike.store.cluster;

import io.spike.store.entry.KeySource;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;

/** Accepts or rejects cluster commands, such as seal, unseal and root key rotation, when they are applied. Pure. */
final class ClusterDecider {

  private ClusterDecider() {}

  static Decision decide(ClusterEvent event, LogView log) {
    return switch (event) {
      // The caller has already checked that the cluster is not initialized.
      case ClusterEvent.Initialized e -> acceptAtLevel(e, e.featureLevel(), log.newestLevel());
      case ClusterEvent.ShardsDistributed e -> distribute(Cluster.of(log), e);
      case ClusterEvent.FeatureLevelRaised e -> raiseFeatureLevel(Cluster.of(log), e, log.newestLevel());
      case ClusterEvent.Sealed e -> seal(Cluster.of(log), e);
      case ClusterEvent.Unsealed e -> unseal(Cluster.of(log), e);
      case ClusterEvent.RecoveryShardsGiven e -> issueShards(Cluster.of(log), e, e.rootEpoch());
      case ClusterEvent.HolderShardsStored e -> issueShards(Cluster.of(log), e, e.rootEpoch());
      case ClusterEvent.RootRotationStarted e -> RotationDecider.start(Cluster.of(log), e, log.rootEpoch(), log.keys());
      case ClusterEvent.KeysRewrapped e -> RotationDecider.rewrap(Cluster.of(log), e, log.keys(), log::keys);
      // Whether the membership change is safe was checked before it was proposed.
      case ClusterEvent.MemberChanged e -> Decision.accept(e);
      case ClusterEvent.RootRotationClosed e -> RotationDecider.close(Cluster.of(log), e, log.keys(), log::keys);
      // Written only when a backup is restored into an empty log.
      case ClusterEvent.EpochStarted _ -> Decision.refuse(new Refusal.NothingNew());
      case ClusterEvent.Frozen e -> freeze(Cluster.of(log), e);
      case ClusterEvent.Unfrozen e -> e.frozenSequence() != 0 && e.frozenSequence() == Cluster.of(log).frozenSequence()
          ? Decision.accept(e)
          : Decision.refuse(new Refusal.NothingNew());
    };
  }

  private static Decision issueShards(Cluster cluster, ClusterEvent event, int rootEpoch) {
    return rootEpoch == cluster.rootEpoch() ? Decision.accept(event) : Decision.refuse(new Refusal.StaleEpoch());
  }

  private static Decision distribute(Cluster cluster, ClusterEvent.ShardsDistributed event) {
    Rotation rotation = cluster.rotation();
    boolean alreadyDistributed = rotation == null ? cluster.shardsDistributed() : rotation.shardsDistributed();
    return event.rootEpoch() != cluster.rootEpoch()
        ? Decision.refuse(new Refusal.StaleEpoch())
        : alreadyDistributed ? Decision.refuse(new Refusal.AlreadyInitialized()) : Decision.accept(event);
  }

  /** A cluster sealed before all Keepers hold their shards might never be unsealed again. */
  private static Decision seal(Cluster cluster, ClusterEvent.Sealed event) {
    return !cluster.shardsDistributed()
        ? Decision.refuse(new Refusal.NotReady())
        : cluster.sealed() ? Decision.refuse(new Refusal.NothingNew()) : Decision.accept(event);
  }

  /** A frozen cluster could finish neither its initialization nor a root key rotation. */
  private static Decision freeze(Cluster cluster, ClusterEvent.Frozen event) {
    return cluster.shardsDistributed() && cluster.rotation() == null
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.NotReady());
  }

  /** Use of recovery shards is an operator action and is always recorded, even if the cluster is not sealed. */
  private static Decision unseal(Cluster cluster, ClusterEvent.Unsealed event) {
    return cluster.sealed() || event.source() == KeySource.RECOVERY_SHARDS
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.NothingNew());
  }

  /** One level at a time, so that a proposal cannot raise the log beyond what any version supports. */
  private static Decision raiseFeatureLevel(Cluster cluster, ClusterEvent.FeatureLevelRaised event,
      int maxFeatureLevel) {
    return event.level() == cluster.featureLevel() + 1
        ? acceptAtLevel(event, event.level(), maxFeatureLevel)
        : Decision.refuse(new Refusal.NothingNew());
  }

  private static Decision acceptAtLevel(ClusterEvent event, int level, int maxFeatureLevel) {
    if (level > maxFeatureLevel) {
      throw new NewerLogException("the log was raised to feature level " + level
          + ", but this version supports only up to " + maxFeatureLevel + "; upgrade this node");
    }
    return Decision.accept(event);
  }
}
