package io.spike.nexus.upgrade;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.UpgradeNode;
import io.spike.api.UpgradeStatus;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports and raises the cluster's feature level, which like Kafka's metadata version enables new log formats. {@link
 * FloorProgress} decides up to the floor, and {@link UpgradeProgress} above it. Thread-safe.
 */
public final class Upgrades {

  private static final Logger LOG = LoggerFactory.getLogger(Upgrades.class);
  /** Short, because a cluster below the floor serves nothing until its leader has raised the level. */
  private static final Duration LEADERSHIP_POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);
  /** Repairing a secret changes no permission, and counting after every write would read all secrets too often. */
  private static final Duration COUNT_LIFETIME = Duration.ofSeconds(10);

  private final EventStore store;
  private final RaftNode raft;
  private final LogReader reader;
  private final LogWriter writer;
  private final UpgradeChecks checks;
  private volatile CountedFindings counted = new CountedFindings(0, -1, 0, 0);
  private volatile Optional<String> floorObstacle = Optional.empty();

  /** @param permissionChange the last change of the system's policies and issuers before they were counted */
  private record CountedFindings(int level, long permissionChange, int count, long countedNanos) {

    boolean isCurrent(int currentLevel, long lastChange) {
      return level == currentLevel && permissionChange == lastChange
          && System.nanoTime() - countedNanos < COUNT_LIFETIME.toNanos();
    }
  }

  public Upgrades(EventStore store, RaftNode raft, LogReader reader, LogWriter writer, UpgradeChecks checks) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.writer = writer;
    this.checks = checks;
  }

  /** Starts raising the level whenever it is not held; {@code self} is this node's SPIFFE ID. */
  public RunningTask startAutomaticFinalization(String self) {
    Caller caller = new Caller(self, "every member knows this feature level", "");
    return PeriodicTask.of("feature-level", LEADERSHIP_POLL_INTERVAL, () -> tick(caller)).afterFailure(TICK)
        .onlyWhen(store.sealManager()::isUnsealed).start();
  }

  private Duration tick(Caller caller) throws Exception {
    if (level() >= store.log().maxFeatureLevel()) {
      return PeriodicTask.FOREVER;
    }
    if (store.log().isBelowFloor()) {
      return tickBelowFloor(caller);
    }
    if (!RunCondition.writableLeader(store, raft).isMet()) {
      return TICK;
    }
    UpgradeProgress progress = checkedProgress(queryPeers(raft));
    if (progress.canRiseAutomatically()) {
      raise(caller, progress.level() + 1, Instant.now().plus(COMMIT_TIMEOUT));
    }
    return TICK;
  }

  /** Followers check too, so that their refusals name the cause. */
  private Duration tickBelowFloor(Caller caller) throws Exception {
    FloorProgress progress = floorProgress(queryPeers(raft), countHoldingFindings());
    Optional<String> obstacle = progress.obstacle();
    if (obstacle.isPresent() && !obstacle.equals(floorObstacle)) {
      LOG.warn("this node serves no data at feature level {}: {}", progress.level(), obstacle.get());
    }
    floorObstacle = obstacle;
    if (progress.canRise() && RunCondition.leader(store, raft).isMet()) {
      while (store.log().isBelowFloor()) {
        raise(caller, Math.min(level() + 1, progress.floor()), Instant.now().plus(COMMIT_TIMEOUT));
      }
      return Duration.ZERO;
    }
    return obstacle.isPresent() ? TICK : LEADERSHIP_POLL_INTERVAL;
  }

  /** What an operator must do before the level can reach the floor, as of the last check below it. Never blocks. */
  public Optional<String> floorObstacle() {
    return floorObstacle;
  }

  /** Confirms the level with a quorum, because a stale one would promise a rollback that cannot work. */
  public Result<UpgradeStatus> status(Call call) throws Exception {
    List<PeerReport> peers = queryPeers(raft);
    reader.catchUp(call.deadline());
    return new Result<>(localStatus(peers), store.state().position());
  }

  /** The status at this node's position; the cluster must be initialized. */
  public UpgradeStatus localStatus(List<PeerReport> peers) {
    boolean isBelowFloor = store.log().isBelowFloor();
    try {
      if (store.sealManager().isUnsealed()) {
        return isBelowFloor
            ? floorProgress(peers, countHoldingFindings()).status()
            : checkedProgress(peers).status();
      }
    } catch (SealedException _) {
      // Sealed since the check above.
    }
    return isBelowFloor ? floorProgress(peers, 0).status() : progress(store, raft, peers).status();
  }

  /** What an operator must do before the log can reach {@code needed}; empty if waiting may be enough. */
  public static Optional<String> requiredAction(EventStore store, RaftNode raft, int needed, List<PeerReport> peers) {
    return store.state().cluster() == null ? Optional.empty() : progress(store, raft, peers).requiredAction(needed);
  }

  /**
   * Raises the level to the one that all members support, despite a member's hold; {@code force} also accepts the findings
   * that hold it. From below the floor it stops at the floor, where unsafe settings can be repaired.
   *
   * @param limit the level that the caller has confirmed; 0 for any
   */
  public Result<UpgradeStatus> finalizeUpgrade(Call call, boolean force, int limit) throws Exception {
    reader.catchUp(call.deadline());
    List<PeerReport> peers = queryPeers(raft);
    int highest = limit > 0 ? limit : Integer.MAX_VALUE;
    int target = level() >= highest
        ? highest
        : store.log().isBelowFloor() ? requireFloorReachable(peers, force) : requireFinalizable(peers, force);
    for (int next = level() + 1; next <= Math.min(target, highest); next++) {
      if (raise(call.permissions().authorize(store.state()), next, call.deadline())) {
        call.audit().setRecordedByEntry();
      }
    }
    return new Result<>(localStatus(peers), store.state().position());
  }

  /** Returns the floor. */
  private int requireFloorReachable(List<PeerReport> peers, boolean force) throws Failure {
    FloorProgress progress = floorProgress(peers, force ? 0 : checks.countWidenedAccess());
    if (!progress.canRise()) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, progress.status().summary());
    }
    return progress.floor();
  }

  /** Returns the target level. */
  private int requireFinalizable(List<PeerReport> peers, boolean force) throws Failure {
    UpgradeProgress progress = progress(store, raft, peers);
    int target = progress.targetLevel();
    if (progress.level() == target) {
      return target;
    }
    if (!progress.isSupportedByAll(target)) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          progress.describePendingNodes() + "; every member must run the new version before you finalize");
    }
    int unsafe = force ? 0 : checks.countUnsafeSettings();
    if (unsafe > 0) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, progress.withUnsafeSettings(unsafe).describeUnsafeSettings());
    }
    return target;
  }

  /** Returns false if another caller was faster. */
  private boolean raise(Caller caller, int next, Instant deadline) throws Exception {
    Outcome outcome = writer.submitControlEntry(() -> store.controlProposals().raiseFeatureLevel(caller, next),
        deadline);
    if (outcome instanceof Outcome.Refused refused) {
      if (level() < next) {
        throw Failure.notReady(Reason.LAGGING,
            "the feature level was not raised (" + refused.refusal() + "); check 'spike status' and retry");
      }
      return false;
    }
    LOG.info("raised the feature level to {} for {}", next, caller.spiffeId());
    return true;
  }

  private int level() {
    return store.state().requireCluster().featureLevel();
  }

  static List<PeerReport> queryPeers(RaftNode raft) throws Exception {
    return Await.on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
  }

  private UpgradeProgress checkedProgress(List<PeerReport> peers) {
    UpgradeProgress progress = progress(store, raft, peers);
    return progress.isSupportedByAll(progress.level() + 1)
        ? progress.withUnsafeSettings(countHoldingFindings())
        : progress;
  }

  /** Cached, because a hold can last for days. */
  private int countHoldingFindings() {
    int level = level();
    long change = store.state().authorizationSequence(0);
    CountedFindings known = counted;
    if (!known.isCurrent(level, change)) {
      int count = level < store.log().floorLevel() ? checks.countWidenedAccess() : checks.countUnsafeSettings();
      known = new CountedFindings(level, change, count, System.nanoTime());
      counted = known;
    }
    return known.count;
  }

  private FloorProgress floorProgress(List<PeerReport> peers, int widenedAccess) {
    return new FloorProgress(level(), store.log().floorLevel(), store.log().maxFeatureLevel(), members(raft, peers),
        store.state().isFrozen(), widenedAccess);
  }

  private static UpgradeProgress progress(EventStore store, RaftNode raft, List<PeerReport> peers) {
    return new UpgradeProgress(store.state().requireCluster().featureLevel(), members(raft, peers), 0);
  }

  private static List<UpgradeNode> members(RaftNode raft, List<PeerReport> peers) {
    Map<String, UpgradeNode> nodes = new TreeMap<>();
    raft.members().forEach(member -> nodes.put(member, new UpgradeNode(member, false, "", 0, false)));
    for (PeerReport peer : peers) {
      NodeStatus status = peer.reachable() ? NodeStatus.decode(peer.status()) : NodeStatus.UNKNOWN;
      nodes.put(peer.id(), new UpgradeNode(peer.id(), NodeStatus.isReported(peer), status.version(),
          status.maxFeatureLevel(), status.upgradeHold()));
    }
    return List.copyOf(nodes.values());
  }
}
