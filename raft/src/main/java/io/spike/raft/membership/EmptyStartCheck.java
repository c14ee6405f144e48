package io.spike.raft.membership;

import io.spike.raft.marker.Marker;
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
 * <p>A {@link Marker} persists across restarts that it started alone. It is removed once another node has joined this
 * one.
 */
public final class EmptyStartCheck {

  private static final Logger LOG = LoggerFactory.getLogger(EmptyStartCheck.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final PeerName self;
  private final Marker marker;
  private final KnownMembers known;
  private final Supplier<Voters> voters;
  private final Function<Member, PeerClient> connection;
  private final Consumer<String> fence;
  private final Executor executor;
  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile boolean marked;

  /**
   * Reads the marker.
   *
   * @param known stores the peers that the next start contacts
   * @param voters the voters as this node sees them
   * @param connection connects to a node that is not a member
   * @param fence permanently stops this node, for the given reason
   * @param executor runs blocking work
   */
  public EmptyStartCheck(RaftSettings settings, PeerName self, KnownMembers known, Supplier<Voters> voters,
      Function<Member, PeerClient> connection, Consumer<String> fence, Executor executor) throws IOException {
    this.self = self;
    this.marker = Marker.alone(settings);
    this.known = known;
    this.voters = voters;
    this.connection = connection;
    this.fence = fence;
    this.executor = executor;
    this.marked = marker.reason().isPresent();
  }

  /** Whether this node started alone and still is; no other node may then write to its Raft log. */
  public boolean isStillAlone() {
    if (!marked) {
      return false;
    }
    Voters now = voters.get();
    return now.previous().isEmpty() && now.current().equals(Set.of(self.toString()));
  }

  /** Receives the voters from an applied entry of this node's log. */
  public void onConfiguration(Collection<Member> now) {
    if (marked && now.size() > 1) {
      try {
        marker.clear();
        marked = false;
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
  public void onAnnouncement(Newcomers.Announcement announcement) {
    // A node that joined a group has a generation. Nodes without one may just have founded a second group next to this
    // older one.
    if (announcement.node().generation() == 0 || !isStillAlone()) {
      return;
    }
    PeerClient client = connection.apply(new Member(announcement.node().name(), announcement.address()));
    client.send(PeerRpc.Kind.VOTERS, new byte[0], TIMEOUT)
        .thenComposeAsync(configuration -> compare(client, announcement.node(), MetaFiles.members(configuration)),
            executor)
        .whenCompleteAsync((_, _) -> client.close(), executor);
  }

  private CompletableFuture<?> compare(PeerClient client, PeerName caller, List<Member> peerVoters) {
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
      known.save(peerVoters);
      fence.accept(
          "it started as a single-node cluster with an empty data directory, but was contacted by node " + caller
              + ", the leader of a cluster with voters " + names);
    } catch (IOException e) {
      // The next announcement, a second later, retries this.
      LOG.warn("cannot save the member list: {}", e.getMessage());
    }
  }
}
