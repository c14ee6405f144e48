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
import io.spike.store.cluster.FeatureLevel;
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
 * Reports and raises the cluster's feature level, which like Kafka's metadata version enables new log formats. It rises
 * only when every member responds and supports the next one. Thread-safe.
 */
public final class Upgrades {

  private static final Logger LOG = LoggerFactory.getLogger(Upgrades.class);
  /** Short, because writes that need a newer level wait for it in a new cluster. */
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
  private volatile UnsafeSettings unsafeSettings = new UnsafeSettings(-1, 0, 0);

  /** @param permissionChange the last change of the system's policies and issuers before they were counted */
  private record UnsafeSettings(long permissionChange, int count, long countedNanos) {

    boolean isCurrent(long lastChange) {
      return permissionChange == lastChange && System.nanoTime() - countedNanos < COUNT_LIFETIME.toNanos();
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
        .onlyWhen(RunCondition.writableLeader(store, raft)).start();
  }

  private Duration tick(Caller caller) throws Exception {
    int before = level();
    if (before < FeatureLevel.NEWEST) {
      UpgradeProgress progress = checkedProgress(queryPeers(raft));
      if (progress.canRiseAutomatically()) {
        raise(caller, progress.level() + 1, Instant.now().plus(COMMIT_TIMEOUT));
      }
    }
    return level() > before ? Duration.ZERO : TICK;
  }

  /** Confirms the level with a quorum, because a stale one would promise a rollback that cannot work. */
  public Result<UpgradeStatus> status(Call call) throws Exception {
    List<PeerReport> peers = queryPeers(raft);
    reader.catchUp(call.deadline());
    return new Result<>(localStatus(peers), store.state().position());
  }

  /** The status at this node's position; the cluster must be initialized. */
  public UpgradeStatus localStatus(List<PeerReport> peers) {
    UpgradeStatus status = progressForStatus(peers).status();
    return level() < FeatureLevel.REHEARSALS && store.log().origin().restoreSequence() != 0
        ? new UpgradeStatus(status.featureLevel(), status.targetLevel(), status.state(), status.summary()
            + "; WARNING: this cluster was restored, and a rollback would start its waiting rotation rules and end its isolation from the original",
            status.nodes())
        : status;
  }

  private UpgradeProgress progressForStatus(List<PeerReport> peers) {
    try {
      if (store.sealManager().isUnsealed()) {
        return checkedProgress(peers);
      }
    } catch (SealedException _) {
      // Sealed since the check above.
    }
    return progress(store, raft, peers);
  }

  /** What an operator must do before the log can reach {@code needed}; empty if waiting may be enough. */
  public static Optional<String> requiredAction(EventStore store, RaftNode raft, int needed, List<PeerReport> peers) {
    return store.state().cluster() == null ? Optional.empty() : progress(store, raft, peers).requiredAction(needed);
  }

  /** Raises the level to the one that all members support, despite a member's hold; {@code force} also accepts unsafe settings. */
  public Result<UpgradeStatus> finalizeUpgrade(Call call, boolean force) throws Exception {
    reader.catchUp(call.deadline());
    List<PeerReport> peers = queryPeers(raft);
    UpgradeProgress progress = progress(store, raft, peers);
    int target = progress.targetLevel();
    if (progress.level() < target && !progress.isSupportedByAll(target)) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          progress.describePendingNodes() + "; every member must run the new version before you finalize");
    }
    for (int next = progress.level() + 1; next <= target; next++) {
      // Before the last step too, because some settings hold the level only once it allows their repair.
      int unsafe = !force && (next == progress.level() + 1 || next == target) ? checks.countUnsafeSettings() : 0;
      if (unsafe > 0) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, progress.withUnsafeSettings(unsafe).describeUnsafeSettings());
      }
      if (raise(call.permissions().authorize(store.state()), next, call.deadline())) {
        call.audit().setRecordedByEntry();
      }
    }
    return new Result<>(localStatus(peers), store.state().position());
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

  /** With the unsafe settings, whose count is cached, because a hold can last for days. */
  private UpgradeProgress checkedProgress(List<PeerReport> peers) {
    UpgradeProgress progress = progress(store, raft, peers);
    if (!progress.isAtLastStep()) {
      return progress;
    }
    long change = store.state().authorizationSequence(0);
    UnsafeSettings counted = unsafeSettings;
    if (!counted.isCurrent(change)) {
      counted = new UnsafeSettings(change, checks.countUnsafeSettings(), System.nanoTime());
      unsafeSettings = counted;
    }
    return progress.withUnsafeSettings(counted.count);
  }

  private static UpgradeProgress progress(EventStore store, RaftNode raft, List<PeerReport> peers) {
    Map<String, UpgradeNode> nodes = new TreeMap<>();
    for (String member : raft.members()) {
      nodes.put(member, describe(member, NodeStatus.UNKNOWN));
    }
    for (PeerReport peer : peers) {
      nodes.put(peer.id(),
          describe(peer.id(), peer.reachable() ? NodeStatus.decode(peer.status()) : NodeStatus.UNKNOWN));
    }
    return new UpgradeProgress(store.state().requireCluster().featureLevel(),
        Math.max(BootstrapLevel.read(store), rehearsalLevel(store)),
        List.copyOf(nodes.values()), 0);
  }

  /** A rehearsal is not held below this level, because a rollback would connect it to production's systems. */
  private static int rehearsalLevel(EventStore store) {
    try {
      return store.log().origin().isRehearsal() ? FeatureLevel.REHEARSALS : 0;
    } catch (IllegalStateException _) {
      // The files are being replaced by those of another node.
      return 0;
    }
  }

  private static UpgradeNode describe(String name, NodeStatus status) {
    return new UpgradeNode(name, !status.equals(NodeStatus.UNKNOWN), status.version(), status.maxFeatureLevel(),
        status.upgradeHold());
  }
}
