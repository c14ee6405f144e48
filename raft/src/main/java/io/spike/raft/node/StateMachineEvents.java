package io.spike.raft.node;

import io.spike.raft.membership.EmptyStartCheck;
import io.spike.raft.membership.Members;
import io.spike.raft.model.Member;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerName;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.ReplicaStateMachine;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.write.Batcher;
import io.spike.store.log.Replica.RaftPosition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Dispatches Ratis state machine events to the node's components. Thread-safe. */
public final class StateMachineEvents implements ReplicaStateMachine.Events {

  private final Path directory;
  private final Supplier<RatisGroup> group;
  private final Members members;
  private final AppliedWaiters waiters;
  private final Batcher batcher;
  private final SnapshotInstaller snapshotInstaller;
  private final EmptyStartCheck emptyStartCheck;
  private final Supplier<SelfCheck> selfCheck;
  private final BooleanSupplier closing;
  private final Executor executor;

  /**
   * The group and the self-check are supplied lazily, since Ratis needs its state machine before either exists.
   *
   * @param directory this node's Raft directory, for messages
   * @param closing whether this node is shutting down deliberately
   */
  public StateMachineEvents(Path directory, Supplier<RatisGroup> group, Members members, AppliedWaiters waiters,
      Batcher batcher, SnapshotInstaller snapshotInstaller, EmptyStartCheck emptyStartCheck,
      Supplier<SelfCheck> selfCheck,
      BooleanSupplier closing,
      Executor executor) {
    this.directory = directory;
    this.group = group;
    this.members = members;
    this.waiters = waiters;
    this.batcher = batcher;
    this.snapshotInstaller = snapshotInstaller;
    this.emptyStartCheck = emptyStartCheck;
    this.selfCheck = selfCheck;
    this.closing = closing;
    this.executor = executor;
  }

  @Override
  public void onApplied() {
    waiters.completeReached();
  }

  @Override
  public boolean isLeader() {
    return group.get().isReadyLeader();
  }

  @Override
  public void onLeadershipLost() {
    batcher.refuseQueued(Reason.NOT_LEADER, "this node is no longer the leader");
  }

  @Override
  public void onLeaderKnown(PeerName leader) {
    snapshotInstaller.onLeader(leader.name());
    // Otherwise proposals would keep waiting for an unresponsive old leader long after its successor is known.
    members.clients().forEach((peer, client) -> {
      if (!peer.equals(leader.name())) {
        client.abandonProposals();
      }
    });
  }

  @Override
  public CompletableFuture<RaftPosition> fetchSnapshot(long index) {
    List<String> peersLeaderFirst = new ArrayList<>(members.clients().keySet());
    String leader = group.get().leader();
    peersLeaderFirst.sort(Comparator.comparing(peer -> !peer.equals(leader)));
    return snapshotInstaller.startFetch(group.get(), index, leader, peersLeaderFirst);
  }

  @Override
  public void onMembersChanged(Collection<Member> currentMembers) {
    emptyStartCheck.onConfiguration(currentMembers);
    members.onConfiguration(currentMembers);
  }

  @Override
  public void onSnapshotInstallEnded() {
    waiters.completeReached();
  }

  @Override
  public void onShutdown(boolean wholeServer) {
    if (!closing.getAsBoolean()) {
      // Not on Ratis' thread: this asks the peers for the reason.
      executor.execute(() -> selfCheck.get().halt(
          "Ratis shut down " + (wholeServer ? "its server" : "the group") + " in " + directory, "unexpected shutdown"));
    }
  }
}
