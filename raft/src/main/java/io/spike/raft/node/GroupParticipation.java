package io.spike.raft.node;

import io.spike.raft.clock.ClockRounds;
import io.spike.raft.membership.Members;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.ReplicaStateMachine;
import io.spike.raft.read.Reads;
import io.spike.raft.snapshot.SnapshotTaker;
import io.spike.raft.write.Batcher;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Adapts a node's group state to the interfaces that reads and snapshots use. Thread-safe. */
public final class GroupParticipation implements Reads.Node, SnapshotTaker.Group {

  private final Supplier<RatisGroup> group;
  private final ReplicaStateMachine machine;
  private final Members members;
  private final ClockRounds clockRounds;
  private final Batcher batcher;
  private final SnapshotInstall install;
  private final BooleanSupplier closing;

  /** The group need not exist yet; {@code closing} says whether this node is shutting down. */
  public GroupParticipation(Supplier<RatisGroup> group, ReplicaStateMachine machine, Members members,
      ClockRounds clockRounds, Batcher batcher, SnapshotInstall install, BooleanSupplier closing) {
    this.group = group;
    this.machine = machine;
    this.members = members;
    this.clockRounds = clockRounds;
    this.batcher = batcher;
    this.install = install;
    this.closing = closing;
  }

  @Override
  public CompletableFuture<Long> snapshot(Duration limit) throws IOException {
    return group.get().snapshot(limit);
  }

  @Override
  public long lastStarted() {
    return machine.lastStarted();
  }

  @Override
  public void nudge() {
    batcher.nudge();
  }

  @Override
  public @Nullable String leader() {
    return group.get().leader();
  }

  @Override
  public boolean closing() {
    return closing.getAsBoolean();
  }

  @Override
  public boolean installing() {
    return install.isInProgress();
  }

  @Override
  public boolean leads() {
    return !closing.getAsBoolean() && group.get().leads();
  }

  @Override
  public long term() {
    return group.get().term();
  }

  @Override
  public Voters voters() {
    return group.get().voters();
  }

  @Override
  public CompletableFuture<Long> termOf(String peer, Duration timeout) {
    PeerName voter = PeerName.parse(peer);
    PeerClient client = members.client(voter.name());
    if (client == null) {
      return noLeader("node " + peer + " has no known address");
    }
    long sentAt = System.nanoTime();
    return client.send(PeerRpc.Kind.TERM, new byte[0], timeout).thenCompose(content -> {
      SelfReport report = clockRounds.recordResponse(voter.name(), content, sentAt);
      return report.generation() == voter.generation()
          ? CompletableFuture.completedFuture(report.term())
          : noLeader("node " + peer + " was replaced");
    });
  }

  private static CompletableFuture<Long> noLeader(String message) {
    return CompletableFuture.failedFuture(new UnavailableException(Reason.NO_LEADER, message));
  }
}
