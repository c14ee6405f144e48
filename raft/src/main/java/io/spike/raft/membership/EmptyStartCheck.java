package io.spike.raft.membership;

import io.spike.raft.marker.MarkerFile;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Role;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.MetaFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a node which started alone, with an empty directory and no peer to ask, had actually lost its directory,
 * including a vote and a log that other nodes rely on. Those nodes contact it; once their leader does, it must exit and
 * return as a new generation (the same name with a new Raft ID). Thread-safe.
 *
 * <p>A {@link MarkerFile} persists across restarts that it started alone. It is removed once another node has joined this
 * one.
 */
public final class EmptyStartCheck {

  private static final Logger LOG = LoggerFactory.getLogger(EmptyStartCheck.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final PeerName self;
  private final MarkerFile marker;
  private final KnownMembers knownMembers;
  private final Supplier<Voters> voters;
  private final Function<Member, PeerClient> clientFactory;
  private final Consumer<String> fence;
  private final Executor executor;
  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile boolean startedAlone;

  /**
   * Reads the marker.
   *
   * @param knownMembers stores the peers that the next start contacts
   * @param voters the voters as this node sees them
   * @param clientFactory connects to a node that is not a member
   * @param fence permanently stops this node, for the given reason
   * @param executor runs blocking work
   */
  public EmptyStartCheck(RaftSettings settings, PeerName self, KnownMembers knownMembers, Supplier<Voters> voters,
      Function<Member, PeerClient> clientFactory, Consumer<String> fence, Executor executor) throws IOException {
    this.self = self;
    this.marker = MarkerFile.startedAlone(settings);
    this.knownMembers = knownMembers;
    this.voters = voters;
    this.clientFactory = clientFactory;
    this.fence = fence;
    this.executor = executor;
    this.startedAlone = marker.reason().isPresent();
  }

  /** Whether this node started alone and still is; no other node may then write to its Raft log. */
  public boolean isStillAlone() {
    if (!startedAlone) {
      return false;
    }
    Voters currentVoters = voters.get();
    return currentVoters.previous().isEmpty() && currentVoters.current().equals(Set.of(self.toString()));
  }

  /** Receives the voters from an applied entry of this node's log. */
  public void onConfiguration(Collection<Member> currentVoters) {
    if (startedAlone && currentVoters.size() > 1) {
      try {
        marker.clear();
        startedAlone = false;
      } catch (IOException e) {
        LOG.warn("cannot record that node {} is no longer a single-node cluster: {}", self, e.getMessage());
      }
    }
  }

  /**
   * Handles another node's announcement: fences this node if the caller leads a group that lists this node's name as a
   * voter. A caller that is not a leader is only logged, once: it may be left over from a defunct group, which could
   * never readmit this node. Does not block.
   */
  public void onAnnouncement(NodeAnnouncements.Announcement announcement) {
    // A node that joined a group has a generation. Nodes without one may just have founded a second group next to this
    // older one.
    if (announcement.node().generation() == 0 || !isStillAlone()) {
      return;
    }
    PeerClient client = clientFactory.apply(new Member(announcement.node().name(), announcement.address()));
    client.send(PeerRpc.Kind.VOTERS, new byte[0], TIMEOUT)
        .thenComposeAsync(
            configuration -> checkCallerGroup(client, announcement.node(), MetaFiles.parseMembers(configuration)),
            executor)
        .whenCompleteAsync((_, _) -> client.close(), executor);
  }

  private CompletableFuture<?> checkCallerGroup(PeerClient client, PeerName caller, List<Member> peerVoters) {
    List<String> names = peerVoters.stream().map(Member::id).toList();
    // A node that joins this one cannot know of other members before this node does.
    if (names.size() < 2 || !names.contains(self.name())) {
      return CompletableFuture.completedFuture(null);
    }
    return client.send(PeerRpc.Kind.TERM, new byte[0], TIMEOUT).thenAcceptAsync(report -> {
      // It remains the leader only while a quorum follows it, and this node does not.
      if (SelfReport.decode(report).role() == Role.LEADER) {
        fenceIfAlone(caller, peerVoters, names);
      } else if (isStillAlone() && !warned.getAndSet(true)) {
        LOG.warn(
            "contacted by node {}, a non-leader in a cluster with voters {}. This node ({}) started as a "
                + "single-node cluster with an empty data directory and keeps running until that cluster's "
                + "leader contacts it. If that cluster is abandoned, stop node {} and delete its data directory",
            caller, names, self, caller);
      }
    }, executor);
  }

  private void fenceIfAlone(PeerName caller, List<Member> peerVoters, List<String> names) {
    if (!isStillAlone()) {
      return;
    }
    try {
      knownMembers.save(peerVoters);
      fence.accept(
          "it started as a single-node cluster with an empty data directory, but was contacted by node " + caller
              + ", the leader of a cluster with voters " + names);
    } catch (IOException e) {
      // The next announcement, a second later, retries this.
      LOG.warn("cannot save the member list: {}", e.getMessage());
    }
  }
}
