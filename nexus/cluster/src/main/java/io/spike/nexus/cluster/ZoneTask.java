package io.spike.nexus.cluster;

import io.spike.api.SealState;
import io.spike.nexus.config.NexusConfig.Zones;
import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, checks whether the cluster can survive the loss of a zone, and transfers leadership to the preferred
 * zone once a node there is serving and caught up. Runs from construction to {@link #close()}.
 */
public final class ZoneTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ZoneTask.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);
  /** The pause after a failed transfer; membership may be changing. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
  /** How many Raft entries a transfer candidate may lag; it receives them before it leads. */
  private static final long MAX_CANDIDATE_LAG = 100;

  private final RaftNode raft;
  private final Zones zones;
  private final EventStore store;
  private final RunCondition isUnsealedLeader;
  private final RunningTask running;
  private volatile Optional<String> warning = Optional.empty();
  private volatile boolean hasChecked;
  private volatile boolean peerLacksZone;

  /** Starts immediately. */
  public ZoneTask(EventStore store, RaftNode raft, Zones zones) {
    this.raft = raft;
    this.zones = zones;
    this.store = store;
    this.isUnsealedLeader = RunCondition.unsealedLeader(store, raft);
    this.running = PeriodicTask.every("zones", INTERVAL, this::tick).afterFailure(RETRY_DELAY).start();
  }

  /**
   * The impact of losing a zone, as a clause; empty if the cluster would survive it, and on followers. Never blocks.
   */
  public Optional<String> warning() {
    return isUnsealedLeader.isMet() ? warning : Optional.empty();
  }

  /** Whether this node leads and has zones configured, but {@link #warning} has no result yet. Never blocks. */
  public boolean isCheckPending() {
    return !hasChecked && isUnsealedLeader.isMet() && !(zones.own().isEmpty() && zones.keepers().isEmpty());
  }

  /** What {@link #warning} cannot tell because zones are not configured. Never blocks. */
  public List<NodeProblem> missingZones(int nodes) {
    return ZoneSpread.missingZones(nodes, !zones.own().isEmpty() && !peerLacksZone, !zones.keepers().isEmpty());
  }

  private void tick() throws Exception {
    if (!isUnsealedLeader.isMet()) {
      return;
    }
    List<PeerReport> peers = Await.on(raft.collectPeerReports(PEER_TIMEOUT),
        Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
    if (peers.stream().allMatch(PeerReport::reachable)) {
      // An unreachable zone cannot report, so keep the previous finding.
      List<String> nodeZones = peers.stream().map(peer -> NodeStatus.decode(peer.status()).zone()).toList();
      peerLacksZone = nodeZones.contains("");
      Cluster cluster = store.state().requireCluster();
      warning = Stream
          .of(ZoneSpread.quorumRisk(nodeZones),
              ZoneSpread.unsealRisk(zones.keepers().stream().limit(cluster.shares()).toList(), cluster.threshold()))
          .flatMap(Optional::stream)
          .collect(Collectors.collectingAndThen(Collectors.joining("; "),
              text -> Optional.of(text).filter(message -> !message.isEmpty())));
      hasChecked = true;
    }
    if (!zones.preferredLeaderZone().isEmpty() && !zones.preferredLeaderZone().equals(zones.own())) {
      Optional<PeerReport> candidate = findTransferCandidate(peers);
      if (candidate.isPresent()) {
        LOG.info("transferring leadership to {} in preferred zone {}", candidate.get().id(),
            zones.preferredLeaderZone());
        Await.on(raft.transferLeadership(candidate.get().id(), TRANSFER_TIMEOUT),
            Instant.now().plus(TRANSFER_TIMEOUT).plus(PEER_TIMEOUT));
      }
    }
  }

  private Optional<PeerReport> findTransferCandidate(List<PeerReport> peers) {
    long applied = raft.status().appliedIndex();
    return peers.stream().filter(PeerReport::reachable)
        .filter(peer -> peer.appliedIndex() + MAX_CANDIDATE_LAG >= applied)
        .filter(peer -> {
          NodeStatus status = NodeStatus.decode(peer.status());
          return status.zone().equals(zones.preferredLeaderZone()) && status.sealState() == SealState.UNSEALED
              && status.problems().isEmpty();
        }).max(Comparator.comparingLong(PeerReport::appliedIndex));
  }

  @Override
  public void close() {
    running.stop();
  }
}
