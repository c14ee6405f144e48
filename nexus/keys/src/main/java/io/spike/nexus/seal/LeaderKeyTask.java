package io.spike.nexus.seal;

import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperReport;
import io.spike.keeper.ShardReconciler;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.Rotation;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's key management: distributes the root key's Shamir shards to the Keepers (servers that each hold one),
 * repairs them from then on, advances key rotations, and transfers leadership if this node is sealed and another is
 * not. Runs from construction to {@link #close()}.
 */
public final class LeaderKeyTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderKeyTask.class);
  private static final Duration TICK = Duration.ofMillis(200);
  private static final Duration PEER_TIMEOUT = Duration.ofMillis(500);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration DISTRIBUTION_RETRY = Duration.ofSeconds(1);

  private final EventStore store;
  private final RaftNode raft;
  private final KeeperClient keepers;
  private final RootRotations rootRotations;
  private final TenantRotations tenantRotations;
  private final Duration resendInterval;
  private final Caller self;
  private final RunningTask running;
  private @Nullable ReconcilerKey reconcilerKey;
  private volatile @Nullable ShardReconciler reconciler;

  /**
   * The state that a reconciler is bound to.
   *
   * @param rootEpoch the current epoch
   * @param rotating whether a second root key is also valid
   * @param distributed whether all Keepers have held their shard of the current share set
   */
  private record ReconcilerKey(int rootEpoch, boolean rotating, boolean distributed) {

    static ReconcilerKey of(Cluster cluster) {
      Rotation rotation = cluster.rotation();
      return new ReconcilerKey(cluster.rootEpoch(), rotation != null,
          rotation == null ? cluster.shardsDistributed() : rotation.shardsDistributed());
    }
  }

  /**
   * Starts immediately.
   *
   * @param keepers still owned by the caller
   * @param resendInterval how often every Keeper is sent its shard unconditionally
   * @param self this node's SPIFFE ID
   */
  public LeaderKeyTask(EventStore store, RaftNode raft, KeeperClient keepers, RootRotations rootRotations,
      TenantRotations tenantRotations, Duration resendInterval, String self) {
    this.store = store;
    this.raft = raft;
    this.keepers = keepers;
    this.rootRotations = rootRotations;
    this.tenantRotations = tenantRotations;
    this.resendInterval = resendInterval;
    this.self = new Caller(self, "all Keepers gave their shard back", "");
    this.running = PeriodicTask.of("leader-task", TICK, this::tick).afterFailure(DISTRIBUTION_RETRY).start();
  }

  /** The Keepers' state as this node's reconciler sees it; empty while it is not reconciling. Never blocks. */
  public Optional<List<KeeperReport>> keepers() {
    return Optional.ofNullable(reconciler).map(ShardReconciler::status);
  }

  /** Describes the Keepers that returned an invalid shard to this node; empty for none. Never blocks. */
  public Optional<String> describeWrongShards() {
    return Optional.ofNullable(reconciler).map(ShardReconciler::describeWrongShards)
        .filter(reports -> !reports.isEmpty())
        .map(reports -> String.join("; ", reports));
  }

  private Duration tick() throws InterruptedException {
    RaftStatus status = raft.status();
    Cluster cluster = store.state().cluster();
    if (status.role() != Role.LEADER || !status.readyLeader() || cluster == null) {
      stopReconciler();
      return TICK;
    }
    if (!store.sealManager().isUnsealed()) {
      stopReconciler();
      // After an operator's seal no node is better off, and a restore would start over with each new leader.
      if (!cluster.sealed()) {
        transferLeadership(status);
      }
      return TICK;
    }
    if (rootRotations.reshareIfKeepersChanged(cluster)) {
      return TICK;
    }
    ShardReconciler activeReconciler = reconcilerFor(cluster);
    boolean canRotate = !cluster.isFrozen() && !store.log().isBelowFloor();
    if (cluster.shardsDistributed() && canRotate) {
      tenantRotations.step();
    }
    if (ReconcilerKey.of(cluster).distributed()) {
      activeReconciler.start();
      if (canRotate) {
        rootRotations.step(cluster);
      }
      return TICK;
    }
    // Push even correct shards: a Keeper that got its shard from Nexus rejects a forced bootstrap.
    if (!activeReconciler.distribute()) {
      return DISTRIBUTION_RETRY;
    }
    if (keepers.size() < cluster.shares() && !canCloseWithFewerKeepers(cluster)) {
      return DISTRIBUTION_RETRY;
    }
    // Otherwise the rotation would leave saved shards that cannot unseal the cluster.
    if (cluster.rotation() != null && (!activeReconciler.verify() || activeReconciler.hasUnsavedShards())) {
      return DISTRIBUTION_RETRY;
    }
    recordDistributed(cluster.rootEpoch());
    return TICK;
  }

  /** A restored cluster closes an open rotation with the Keepers that it has, and then rotates to a share set for them. */
  private static boolean canCloseWithFewerKeepers(Cluster cluster) {
    Rotation rotation = cluster.rotation();
    // Until then, recovery shards may be the only way to unseal.
    return rotation != null && RootRotations.isRootKeyRestored(cluster)
        && (!rotation.skipsRecoveryShards() || cluster.recoveryShardsEpoch() == cluster.rootEpoch());
  }

  /** Each share set needs its own reconciler. */
  private ShardReconciler reconcilerFor(Cluster cluster) throws InterruptedException {
    ReconcilerKey now = ReconcilerKey.of(cluster);
    ReconcilerKey before = reconcilerKey;
    ShardReconciler current = reconciler;
    if (current != null && now.equals(before)) {
      return current;
    }
    stopReconciler();
    Rotation rotation = cluster.rotation();
    ShardReconciler.Distribution currentDistribution = distribution(cluster, cluster.root());
    ShardReconciler replacement = rotation == null || now.distributed()
        ? new ShardReconciler(keepers, List.of(currentDistribution),
            rotation == null ? 0 : rotation.previousEpoch().number(), resendInterval)
        : new ShardReconciler(keepers,
            List.of(distribution(cluster, rotation.previousEpoch()), currentDistribution), 0, resendInterval);
    if (current != null) {
      replacement.carryOverCounts(current);
    }
    reconcilerKey = now;
    reconciler = replacement;
    if (before != null && before.rotating && !now.rotating) {
      // Make the Keepers drop their old shard now instead of at the next periodic update.
      replacement.distribute();
    }
    return replacement;
  }

  private ShardReconciler.Distribution distribution(Cluster cluster, RootEpoch epoch) {
    return new ShardReconciler.Distribution(ShareSets.commitments(cluster, epoch),
        () -> ShareSets.shards(store, epoch));
  }

  private void stopReconciler() {
    ShardReconciler current = reconciler;
    reconciler = null;
    reconcilerKey = null;
    if (current != null) {
      current.close();
    }
  }

  private void recordDistributed(int rootEpoch) throws InterruptedException {
    Instant deadline = Instant.now().plus(COMMIT_TIMEOUT);
    try {
      Outcome outcome = Outcome
          .decode(Await.on(raft.submit(store.controlProposals().recordShardsDistributed(self, rootEpoch), deadline),
              deadline));
      switch (outcome) {
        case Outcome.Accepted accepted -> {
          LOG.info("all Keepers hold their shard as of position {}.{}", accepted.clusterEpoch(), accepted.sequence());
          Await.on(store.log().await(accepted.sequence()), deadline);
        }
        case Outcome.Refused refused -> LOG.debug("shard distribution was already recorded: {}", refused.refusal());
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("cannot record the completed shard distribution yet: {}", e.getMessage());
    }
  }

  private void transferLeadership(RaftStatus status) throws InterruptedException {
    try {
      Optional<PeerReport> candidate = chooseCandidate(status.self(),
          () -> Await.on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT)),
          store.sealManager()::isUnsealed);
      if (candidate.isPresent()) {
        LOG.info("this leader is sealed; transferring leadership to {}", candidate.get().id());
        Await.on(raft.transferLeadership(candidate.get().id(), TRANSFER_TIMEOUT),
            Instant.now().plus(TRANSFER_TIMEOUT).plus(TICK));
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("leadership transfer failed: {}", e.getMessage());
    }
  }

  /** The node that should lead instead of this sealed one, if any. */
  static Optional<PeerReport> chooseCandidate(String self, Callable<List<PeerReport>> peers, BooleanSupplier isUnsealed)
      throws Exception {
    List<PeerReport> reports = peers.call();
    // Nodes that restart together unseal at about the same time, and a transfer would only delay the first write.
    if (isUnsealed.getAsBoolean()) {
      return Optional.empty();
    }
    return reports.stream().filter(peer -> peer.reachable() && !peer.id().equals(self))
        // Not "unsealed": no node is until a leader with the key has distributed the shards.
        .filter(peer -> NodeStatus.decode(peer.status()).hasRootKey())
        .filter(peer -> !NodeStatus.decode(peer.status()).isStalled())
        .max(Comparator.comparingLong(PeerReport::appliedIndex));
  }

  @Override
  public void close() {
    running.stop();
    stopReconciler();
  }
}
