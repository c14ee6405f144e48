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
 * Finds out whether a node that began alone, with an empty directory and nobody to ask, had lost that directory, and with it a vote and
 * a log that others count on: these call it. Once their leader does it must end, and come back as another generation. Thread-safe.
 *
 * <p>A {@link Marker} holds over restarts that it began so. It goes once somebody has joined this node.
 */
public final class EmptyStartCheck {

  private static final Logger LOG = LoggerFactory.getLogger(EmptyStartCheck.class);
  private static final Duration LIMIT = Duration.ofSeconds(3);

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
   * @param known where those are remembered whom the next start asks
   * @param voters who has a vote as this node sees it
   * @param connection to a node that is no member
   * @param fence ends this node for good, for the reason given
   * @param executor runs what blocks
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

  /** Whether this node began alone and is so still: then no other node has anything to say to its Raft log. */
  public boolean lasts() {
    if (!marked) {
      return false;
    }
    Voters now = voters.get();
    return now.previous().isEmpty() && now.current().equals(Set.of(self.toString()));
  }

  /** The voters by an entry of this node's log that is applied. */
  public void configured(Collection<Member> now) {
    if (marked && now.size() > 1) {
      try {
        marker.clear();
        marked = false;
      } catch (IOException e) {
        LOG.warn("it could not be noted that node {} is not alone any more: {}", self, e.getMessage());
      }
    }
  }

  /**
   * Another node calls: ends this node if the caller leads a group that counts this node's name among its voters. One that leads nobody
   * is told of in the log, once: it may be left over of a group that is gone, and then nobody could give this node its place. Does not
   * block.
   */
  public void called(Newcomers.Announcement by) {
    // Whoever joined a group has a generation. Nodes without one may just have founded a group beside this one, which is older.
    if (by.who().generation() == 0 || !lasts()) {
      return;
    }
    PeerClient client = connection.apply(new Member(by.who().name(), by.address()));
    client.ask(PeerRpc.Kind.VOTERS, new byte[0], LIMIT)
        .thenComposeAsync(configuration -> compare(client, by.who(), MetaFiles.members(configuration)), executor)
        .whenCompleteAsync((_, _) -> client.close(), executor);
  }

  private CompletableFuture<?> compare(PeerClient client, PeerName caller, List<Member> theirs) {
    List<String> names = theirs.stream().map(Member::id).toList();
    // Whoever joins this node knows of no others before this node itself does.
    if (names.size() < 2 || !names.contains(self.name())) {
      return CompletableFuture.completedFuture(null);
    }
    return client.ask(PeerRpc.Kind.TERM, new byte[0], LIMIT).thenAcceptAsync(report -> {
      // It stays one only while a majority hears it, and this node does not.
      if (SelfReport.decode(report).role() == Role.LEADER) {
        end(caller, theirs, names);
      } else if (lasts() && !warned.getAndSet(true)) {
        LOG.warn(
            "node {} calls, whose group has the voters {}, but does not lead them. This node {} began alone, with an empty"
                + " directory, and goes on until their leader calls. If that group is given up, stop node {} and delete its data directory",
            caller, names, self, caller);
      }
    }, executor);
  }

  private void end(PeerName caller, List<Member> theirs, List<String> names) {
    if (!lasts()) {
      return;
    }
    try {
      known.note(theirs);
      fence.accept(
          "it began alone, with an empty directory, but node " + caller + " calls, which leads the voters " + names);
    } catch (IOException e) {
      // The next call, a second later, is another chance.
      LOG.warn("the members of the group could not be noted: {}", e.getMessage());
    }
  }
}
