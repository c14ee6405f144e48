package io.spike.raft.node;

import io.spike.raft.clock.ClockPoller;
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

/**
 * Gives linearizable reads and the snapshot taker what they need of the Raft group (leader, term, voters, snapshots),
 * so that they do not depend on Ratis. Thread-safe.
 */
public final class GroupAdapter implements Reads.Node, SnapshotTaker.Group {

  private static final byte[] WITHOUT_STATUS = {1};

  private final Supplier<RatisGroup> group;
  private final ReplicaStateMachine stateMachine;
  private final Members members;
  private final ClockPoller clockPoller;
  private final Batcher batcher;
  private final SnapshotInstaller snapshotInstaller;
  private final BooleanSupplier closing;

  /** The group need not exist yet; {@code closing} says whether this node is shutting down. */
  public GroupAdapter(Supplier<RatisGroup> group, ReplicaStateMachine stateMachine, Members members,
      ClockPoller clockPoller, Batcher batcher, SnapshotInstaller snapshotInstaller, BooleanSupplier closing) {
    this.group = group;
    this.stateMachine = stateMachine;
    this.members = members;
    this.clockPoller = clockPoller;
    this.batcher = batcher;
    this.snapshotInstaller = snapshotInstaller;
    this.closing = closing;
  }

  @Override
  public CompletableFuture<Long> snapshot(Duration limit) throws IOException {
    return group.get().takeSnapshot(limit);
  }

  @Override
  public long lastStartedIndex() {
    return stateMachine.lastStartedIndex();
  }

  @Override
  public void appendEmptyEntry() {
    batcher.flush();
  }

  @Override
  public @Nullable String leader() {
    return group.get().leader();
  }

  @Override
  public boolean isClosing() {
    return closing.getAsBoolean();
  }

  @Override
  public boolean isInstallingSnapshot() {
    return snapshotInstaller.isInProgress();
  }

  @Override
  public boolean isReadyLeader() {
    return !closing.getAsBoolean() && group.get().isReadyLeader();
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
  public CompletableFuture<Long> fetchPeerTerm(String peer, Duration timeout) {
    PeerName voter = PeerName.parse(peer);
    PeerClient client = members.client(voter.name());
    if (client == null) {
      return noLeader("node " + peer + " has no known address");
    }
    long sentAt = System.nanoTime();
    return client.send(PeerRpc.Kind.TERM, WITHOUT_STATUS, timeout).thenCompose(content -> {
      SelfReport report = clockPoller.recordResponse(voter.name(), content, sentAt);
      return report.generation() == voter.generation()
          ? CompletableFuture.completedFuture(report.term())
          : noLeader("node " + peer + " was replaced");
    });
  }

  private static CompletableFuture<Long> noLeader(String message) {
    return CompletableFuture.failedFuture(new UnavailableException(Reason.NO_LEADER, message));
  }
}
