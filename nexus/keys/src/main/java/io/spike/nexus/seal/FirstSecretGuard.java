package io.spike.nexus.seal;

import io.spike.api.KeeperState;
import io.spike.api.Reason;
import io.spike.api.ShardStorage;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.log.WriteGate;
import io.spike.raft.RaftNode;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Refuses secrets, transit keys and cipher encryptions while the root key of a new cluster exists only in memory,
 * where one restart of all servers would lose it. Policies, tenants and issuers can be created again, so they pass.
 * Thread-safe.
 *
 * <p>This is no decider's rule, because the log does not know what the Keepers have saved.
 */
public final class FirstSecretGuard implements WriteGate {

  private static final Duration PEER_TIMEOUT = Duration.ofMillis(1500);

  private final EventStore store;
  private final RaftNode raft;
  private final LogWriter.CatchUp catchUp;
  private final WriteGate next;
  /** A cluster that is in use keeps serving; its status reports a sealer that fails later. */
  private volatile boolean lifted;

  public FirstSecretGuard(EventStore store, RaftNode raft, LogWriter.CatchUp catchUp, WriteGate next) {
    this.store = store;
    this.raft = raft;
    this.catchUp = catchUp;
    this.next = next;
  }

  /** Admits everything until this node stops. */
  public void lift() {
    lifted = true;
  }

  @Override
  public Outcome pass(Write write, Callable<Outcome> submit) throws Exception {
    if (!lifted && write.mutations().stream().anyMatch(FirstSecretGuard::storesSecretOrKey)) {
      requireRecoverableKey(write.deadline());
    }
    return next.pass(write, submit);
  }

  @Override
  public void admitEncryption(Instant deadline) throws Exception {
    if (!lifted) {
      requireRecoverableKey(deadline);
    }
  }

  private static boolean storesSecretOrKey(Mutation mutation) {
    EntryKind kind = mutation.command().kind();
    return kind == EntryKind.CIPHER_KEY_IMPORTED || (mutation.content().length > 0 && (kind.subject() == Subject.SECRET
        || (kind.subject() == Subject.NOTE && RecordKind.TRANSIT_KEY.keyOf(mutation.path()).isPresent())));
  }

  private void requireRecoverableKey(Instant deadline) throws Exception {
    // The callers of an upgraded cluster may hold ciphertexts, of which the log knows nothing.
    if (isRecoverableOrInUse() || !UpgradeEntry.startsAtOrAbove(store, FeatureLevel.RECOVERABLE_ROOT_KEY)) {
      lift();
      return;
    }
    // The shards may just have been exported through another node.
    catchUp.await(deadline);
    if (!isRecoverableOrInUse() && !holdsKeys(0)
        && store.state().tenants().keySet().stream().noneMatch(this::holdsKeys)) {
      requireSavedShards(deadline);
    }
    lift();
  }

  private boolean isRecoverableOrInUse() {
    LogState state = store.state();
    Cluster cluster = state.requireCluster();
    return cluster.hasRecoveryShards() || cluster.clusterEpoch() > 1 || holdsSecrets(0)
        || state.tenants().keySet().stream().anyMatch(this::holdsSecrets);
  }

  private boolean holdsSecrets(int tenant) {
    return store.log().usage(tenant).secrets() > 0;
  }

  /** Unlike the number of secrets, this can be read only with the tenant's keys. */
  private boolean holdsKeys(int tenant) {
    return store.keys().isTenantLoaded(tenant)
        && (store.keys().hasImportedCipherKeys(tenant) || !store.transitKeys().names(tenant).isEmpty());
  }

  /** Only the leader watches the Keepers. */
  private void requireSavedShards(Instant deadline) throws Exception {
    NodeStatus leader = Await.on(raft.collectPeerReports(PEER_TIMEOUT), deadline).stream()
        .filter(peer -> peer.reachable() && peer.role() == Role.LEADER).map(peer -> NodeStatus.decode(peer.status()))
        .filter(status -> status.keeperStates().stream().anyMatch(state -> state != KeeperState.UNKNOWN)).findFirst()
        .orElseThrow(() -> Failure.notReady(Reason.LAGGING, "the leader has not checked the Keepers yet; retry"));
    int threshold = store.state().requireCluster().threshold();
    long saved = countKeepers(leader, ShardStorage.SAVED);
    if (saved >= threshold) {
      return;
    }
    if (saved + countKeepers(leader, ShardStorage.PENDING) >= threshold) {
      throw Failure.notReady(Reason.LAGGING, "the Keepers of this new cluster are still saving their shards; retry");
    }
    throw Failure.notReady(Reason.SHARDS_NOT_EXPORTED, "this new cluster accepts no secrets or keys yet, because a "
        + "restart of all its servers would lose them; with the recover role, run 'spike operator shards export' "
        + "(on Kubernetes, 'kubectl spike save-shards DIR')");
  }

  private static long countKeepers(NodeStatus leader, ShardStorage storage) {
    return IntStream.range(0, Math.min(leader.keeperStates().size(), leader.keeperStorage().size()))
        .filter(i -> leader.keeperStates().get(i) == KeeperState.HOLDS_SHARD
            && leader.keeperStorage().get(i).state() == storage)
        .count();
  }
}
