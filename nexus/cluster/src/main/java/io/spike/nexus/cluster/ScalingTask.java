package io.spike.nexus.cluster;

import io.spike.nexus.call.Failure;
import io.spike.nexus.config.StatefulSetConfig;
import io.spike.nexus.log.Await;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.PeerReport;
import io.spike.server.KubernetesApi;
import io.spike.store.proposal.Caller;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Raft membership follow a Kubernetes StatefulSet. The leader adds and removes one node at a time, and a pod that was scaled
 * away keeps voting until it has been removed. No progress is stored, so any leader continues an interrupted change. Runs from
 * construction to {@link #close()}.
 */
public final class ScalingTask implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ScalingTask.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(20);
  /** How long a stopping node retries the API server before it assumes an ordinary restart. */
  private static final Duration FIRST_READ_TIMEOUT = Duration.ofSeconds(15);
  /** The responses after an uninstallation, which deletes the service account, its role and the StatefulSet. */
  private static final Set<Integer> UNINSTALLED = Set.of(401, 403, 404);

  private final StatefulSetConfig statefulSet;
  private final KubernetesApi api;
  private final RaftNode raft;
  private final Membership membership;
  private final String spiffeId;
  private final RunningTask running;

  private volatile String warning = "";

  /** Starts immediately; {@code spiffeId} is this node's. */
  public ScalingTask(StatefulSetConfig statefulSet, RaftNode raft, Membership membership, String spiffeId) {
    this.statefulSet = statefulSet;
    this.api = new KubernetesApi(statefulSet.credentials());
    this.raft = raft;
    this.membership = membership;
    this.spiffeId = spiffeId;
    this.running = PeriodicTask.every("scaling", INTERVAL, this::tick).onlyWhen(() -> raft.status().readyLeader())
        .start();
  }

  /** Why the members differ from the StatefulSet, as a clause; empty if they do not, and on followers. Never blocks. */
  public Optional<String> warning() {
    return Optional.of(warning).filter(text -> !text.isEmpty() && raft.status().readyLeader());
  }

  private DesiredMembers readDesiredMembers() throws IOException, InterruptedException {
    return DesiredMembers.of(statefulSet.name(), api.getAnnotation(statefulSet.url(), DesiredMembers.ANNOTATION));
  }

  private void tick() throws Exception {
    DesiredMembers desired;
    try {
      desired = readDesiredMembers();
    } catch (IOException e) {
      report("do not scale, because StatefulSet " + statefulSet.name() + " cannot be read: " + e.getMessage());
      return;
    }
    List<MembershipRequest> changes = plan(desired);
    List<String> obstacles = new ArrayList<>();
    for (MembershipRequest change : changes) {
      try {
        apply(change, desired);
        return;
      } catch (Failure e) {
        obstacles.add(change.node() + ": " + e.message());
      }
    }
    Set<String> members = raft.members();
    desired.names().stream().filter(name -> !members.contains(name))
        .filter(name -> changes.stream().noneMatch(change -> change.node().equals(name)))
        .forEach(name -> obstacles.add(name + " has not joined yet"));
    report(obstacles.isEmpty()
        ? ""
        : "scaling from " + members.size() + " to " + desired.replicas() + " nodes is waiting ("
            + String.join("; ", obstacles) + ")");
  }

  /** The changes that remain, best first. Removing an unreachable node first never costs a vote. */
  private List<MembershipRequest> plan(DesiredMembers desired) throws Exception {
    Set<String> members = raft.members();
    List<MembershipRequest> changes = new ArrayList<>();
    if (!members.containsAll(desired.names())) {
      membership.queryJoiningNodes().stream().filter(node -> !node.admitted()).map(node -> node.member().id())
          .filter(desired.names()::contains)
          .forEach(name -> changes.add(new MembershipRequest(MembershipRequest.Kind.ADD, name, false)));
    }
    if (members.stream().anyMatch(desired::isSurplus)) {
      membership.queryPeers().stream().filter(peer -> members.contains(peer.id()) && desired.isSurplus(peer.id()))
          .sorted(Comparator.comparing(PeerReport::reachable).thenComparing(PeerReport::id, Comparator.reverseOrder()))
          .forEach(peer -> changes.add(new MembershipRequest(MembershipRequest.Kind.REMOVE, peer.id(), false)));
    }
    return changes;
  }

  private void apply(MembershipRequest change, DesiredMembers desired) throws Exception {
    if (change.node().equals(raft.status().self())) {
      // A node that stays takes over, and removes this one.
      Await.on(raft.transferLeadership(membership.bestLeaderCandidate(name -> !desired.isSurplus(name)), INTERVAL));
      return;
    }
    Caller self = new Caller(spiffeId, "StatefulSet " + statefulSet.name() + " is scaled to " + desired.replicas(), "");
    membership.changeAsNode(change, self, Instant.now().plus(CHANGE_TIMEOUT));
  }

  private void report(String current) {
    if (!current.isEmpty() && !current.equals(warning)) {
      LOG.warn("{}", current);
    }
    warning = current;
  }

  /**
   * Call before stopping. Blocks for as long as this node's pod is scaled away but the cluster still counts on its vote, and returns
   * at once for an ordinary restart.
   */
  public void awaitRemoval() throws InterruptedException {
    String self = raft.status().self();
    long firstReadDeadline = System.nanoTime() + FIRST_READ_TIMEOUT.toNanos();
    boolean isSurplus = false;
    while (!raft.rejoinRequired().isDone()) {
      try {
        if (!readDesiredMembers().isSurplus(self)) {
          return;
        }
        if (!isSurplus) {
          LOG.info("this pod was scaled away, and keeps running until the leader has removed {} from the cluster",
              self);
          isSurplus = true;
        }
      } catch (IOException e) {
        if (e instanceof KubernetesApi.StatusException error && UNINSTALLED.contains(error.status())) {
          return;
        }
        if (!isSurplus && System.nanoTime() - firstReadDeadline > 0) {
          LOG.warn("stopping without knowing whether this pod was scaled away: {}", e.getMessage());
          return;
        }
      }
      if (isSurplus && isRemoved()) {
        return;
      }
      Thread.sleep(INTERVAL.dividedBy(2));
    }
  }

  private boolean isRemoved() {
    try {
      return raft.confirmRemoval();
    } catch (IOException e) {
      LOG.warn("cannot check whether this node was removed: {}", e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    running.stop();
    api.close();
  }
}
