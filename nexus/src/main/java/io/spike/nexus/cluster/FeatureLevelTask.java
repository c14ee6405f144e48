package io.spike.nexus.cluster;

import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the cluster's feature level, which like Kafka's metadata version enables new log formats, once every member
 * supports the next one. An unreachable member blocks the upgrade. Runs on an unsealed leader, from construction to
 * {@link #close()}.
 */
public final class FeatureLevelTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(FeatureLevelTask.class);
  /** Short, because writes that need a newer level wait for it in a new cluster. */
  private static final Duration LEADERSHIP_POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final RaftNode raft;
  private final Caller self;
  private final RunningTask running;

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public FeatureLevelTask(EventStore store, RaftNode raft, String self) {
    this.store = store;
    this.raft = raft;
    this.self = new Caller(self, "every member knows this feature level", "");
    this.running = PeriodicTask.of("feature-level", LEADERSHIP_POLL_INTERVAL, this::tick).afterFailure(TICK)
        .onlyWhen(RunCondition.unsealedLeader(store, raft)).start();
  }

  private Duration tick() throws Exception {
    int level = store.state().requireCluster().featureLevel();
    if (level < FeatureLevel.NEWEST && allMembersSupport(level + 1)) {
      raiseFeatureLevel(Instant.now().plus(COMMIT_TIMEOUT));
    }
    return store.state().requireCluster().featureLevel() > level ? Duration.ZERO : TICK;
  }

  private boolean allMembersSupport(int level) throws Exception {
    List<PeerReport> reports = Await.on(raft.collectPeerReports(PEER_TIMEOUT),
        Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
    return reports.stream().map(PeerReport::id).collect(Collectors.toSet()).containsAll(raft.members())
        && reports.stream()
            .allMatch(peer -> peer.reachable() && NodeStatus.decode(peer.status()).maxFeatureLevel() >= level);
  }

  private void raiseFeatureLevel(Instant deadline) throws Exception {
    switch (Outcome
        .decode(Await.on(raft.submit(store.controlProposals().raiseFeatureLevel(self), deadline), deadline))) {
      case Outcome.Accepted accepted -> {
        Await.on(store.log().await(accepted.sequence()), deadline);
        LOG.info("raised the feature level at position {}.{}", accepted.clusterEpoch(), accepted.sequence());
      }
      case Outcome.Refused refused -> LOG.debug("the feature level was already raised: {}", refused.refusal());
    }
  }

  @Override
  public void close() {
    running.stop();
  }
}
