package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.marker.MarkerFile;
import io.spike.raft.membership.DeadLeaderDetector;
import io.spike.raft.model.Halt;
import io.spike.raft.model.HistoryStatus;
import io.spike.raft.model.Member;
import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.Newcomer;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftMeters;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.raft.model.Stall;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.RatisMeters;
import io.spike.raft.ratis.RatisServers;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.raft.recovery.StoreDamage;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.raft.write.Deadline;
import io.spike.raft.write.LogPadding;
import io.spike.store.files.DamagedException;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * One node of a Raft group that replicates a state machine, the {@link Replica}. A proposal is one encoded write
 * request. Thread-safe.
 *
 * <p>Callbacks on this class's futures must not block: they may run on a peer connection's thread, or ahead of other
 * waiting callers. They never run on Ratis' apply thread.
 */
public final class RaftNode implements AutoCloseable {

  private static final Duration PADDING_CATCH_UP_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration WAIT_WITHOUT_QUORUM = Duration.ofSeconds(1);

  private final NodeComponents components;

  private RaftNode(NodeComponents components) {
    this.components = components;
  }

  /**
   * Starts a node: checks the directory, recovers the log and listens. Returns without waiting for a leader.
   *
   * @param replica driven from now on and closed with this node; left open if this method fails
   * @param identity for mTLS with peers in both directions; rotation is picked up
   * @param isPeer which SPIFFE IDs are nodes of this cluster
   * @param status supplies the status that this node reports to its peers; called often, so it must be small and must
   *     not block
   * @param candidates chooses the target of a leadership transfer
   * @throws IOException with one sentence that names the file, directory or address; no thread is left running
   */
  public static RaftNode start(RaftSettings settings, Replica replica, SvidSource identity, Predicate<SpiffeId> isPeer,
      Supplier<byte[]> status, TransferCandidates candidates) throws IOException {
    NodeDirectory directory = NodeDirectory.open(settings);
    try {
      Optional<String> fenceReason = MarkerFile.fence(settings).reason();
      if (fenceReason.isPresent()) {
        throw new IOException("Raft directory " + settings.directory() + " is fenced: " + fenceReason.get());
      }
      SnapshotDirectory snapshots = new SnapshotDirectory(directory.snapshots(), directory.temporary());
      LogCheck.checkAndRepair(directory.log(), replica.appliedPosition(), snapshots.newest());
      RatisServers.checkPort(settings);
      NodeComponents components = new NodeComponents(settings, replica, identity, isPeer, status, candidates, directory,
          snapshots);
      components.start();
      return new RaftNode(components);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /**
   * Throws if the directory belongs to another cluster or node; changes nothing. Call it before opening anything that
   * must not be used with a foreign Raft log.
   *
   * @throws IOException with one sentence that names the directory and its owner
   */
  public static void checkDirectoryOwner(RaftSettings settings) throws IOException {
    NodeDirectory.checkOwner(settings);
  }

  /**
   * Submits a proposal to the current leader to be decided and applied. If an attempt's outcome is unknown, the same
   * bytes may reach the log more than once, so the replica must deduplicate requests.
   *
   * @param proposal as {@link io.spike.store.log.BatchFrame} carries it; the caller must not modify it afterwards
   * @param deadline retries continue until then
   * @return the outcome from {@link Replica#apply}; fails with {@link UnavailableException} by the deadline; callbacks
   *     must not block
   */
  public CompletableFuture<byte[]> submit(byte[] proposal, Instant deadline) {
    return components.proposals.submit(proposal, deadline);
  }

  /**
   * Waits until a read of the local replica is linearizable, that is, reflects every write that any node acknowledged
   * before this call. Fails with {@link UnavailableException}, after which the caller may try another node.
   *
   * @param deadline fails by then, or earlier if this node cannot confirm although it should be able to
   */
  public CompletableFuture<@Nullable Void> confirmRead(Instant deadline) {
    return components.reads.confirm(deadline);
  }

  /** Waits until this node's current requests have ended, including proposals whose callers no longer wait. */
  public CompletableFuture<Void> awaitRunningRequests() {
    return components.retrier.awaitRunning();
  }

  /** Waits until the local replica has applied {@code raftIndex}; fails with LAGGING at the deadline. */
  public CompletableFuture<@Nullable Void> awaitApplied(long raftIndex, Instant deadline) {
    return components.reads.awaitApplied(raftIndex, deadline);
  }

  /**
   * Shortens the deadline of a request while elections keep failing. Waiting out an election is useful; without a quorum the client
   * would time out before it learns the cause.
   */
  public Instant shortenDeadlineIfLeaderless(Instant deadline) {
    if (!components.stateMachine.isLeaderless() || components.group.leader() != null) {
      return deadline;
    }
    Instant soon = Instant.now().plus(WAIT_WITHOUT_QUORUM);
    return soon.isBefore(deadline) ? soon : deadline;
  }

  /** This node's local view; makes no network call. */
  public RaftStatus status() {
    RatisGroup group = components.group;
    Role role = group.role();
    return new RaftStatus(components.settings.self(), role, role == Role.CLOSED ? null : group.leader(),
        group.isReadyLeader(),
        group.term(), components.replica.appliedPosition().index(), group.commitIndex(),
        components.snapshotInstaller.isInProgress(),
        components.stateMachine.snapshotsInstalled());
  }

  /** How far this node is with a snapshot transfer or a replay of the log, as a clause; empty without one. */
  public Optional<String> catchUpProgress() {
    return components.snapshotInstaller.progress().or(components.replayProgress::describe);
  }

  /** Whether linearizable reads fail here until a snapshot transfer or a replay of the log has advanced. */
  public boolean isFarBehind() {
    return components.snapshotInstaller.isInProgress() || components.replayProgress.isFarBehind();
  }

  /** Whether this process gets so little CPU time that requests time out. Never blocks. */
  public boolean isTooSlowToServe() {
    return components.stallMonitor.isTooSlowToServe();
  }

  /** Empty while this node makes progress. Cheap enough for every request. */
  public Optional<Stall> stall() {
    return components.stallMonitor.stall();
  }

  /**
   * Includes other storage in {@link #stall}.
   *
   * @param component its name in messages, such as "the journal"
   * @param pendingOperation a number that changes with any progress, or -1 if no work is pending; must not block
   * @return whether that component is stalled at the moment
   */
  public BooleanSupplier watchProgress(String component, LongSupplier pendingOperation) {
    return components.stallMonitor.watch(component, pendingOperation);
  }

  /** Runs the listener on a platform thread whenever this node {@linkplain Stall#steppedAside steps aside}. */
  public void onStepAside(Runnable listener) {
    components.stallMonitor.onStepAside(listener);
  }

  /** How this node's data relates to its peers'; makes no network call. */
  public HistoryStatus historyStatus() {
    return components.historyExchange.status();
  }

  /** The problem of {@link #historyStatus} if this node must not serve. Cheap enough for every request. */
  public Optional<String> findHistoryConflict() {
    return components.historyExchange.findConflict();
  }

  /**
   * Completes, with the reason, if this node has no data and meets a node that has data from a separately founded
   * cluster (another history). It then refuses all peers, and its owner must close it and start it again through
   * {@link Recovery}. Callbacks may block.
   */
  public CompletableFuture<String> rejoinRequired() {
    return components.historyExchange.rejoinRequired();
  }

  /** How far each voter's clock is ahead of the median, by name, from recent measurements. Known only on the leader. */
  public Map<String, Duration> clockOffsets() {
    return components.group.isReadyLeader()
        ? components.clockGuard.offsets().entrySet().stream().collect(
            Collectors.toMap(offset -> PeerName.parse(offset.getKey()).name(), Map.Entry::getValue))
        : Map.of();
  }

  /** The median of the voters' clocks, as of the last {@link #collectPeerReports}. It needs no leader. */
  public InstantSource clusterClock() {
    return components.clusterClock;
  }

  /** Like {@link #clusterClock}, but where two clocks disagree it takes the earlier instead of the later. */
  public InstantSource earlierClusterClock() {
    return components.clusterClock::earlierInstant;
  }

  /** Whether {@link #clusterClock} rests on a majority of the clocks, which takes a moment after a start. */
  public boolean knowsClusterTime() {
    return components.clusterClock.hasMajority();
  }

  /** The voters' names in the Raft configuration known to this node; empty if it has none. */
  public Set<String> members() {
    return components.group.voters().current().stream().map(voter -> PeerName.parse(voter).name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether the group no longer counts on this node, nor is about to add it. Asks the peers, which blocks for seconds. */
  public boolean confirmRemoval() throws IOException {
    return components.joinAnnouncer.confirmRemoval();
  }

  /** The {@code host:port} at which peers reach the named member; empty if there is no such member. */
  public Optional<String> addressOf(String name) {
    return Optional.ofNullable(components.members.address(name));
  }

  /**
   * Collects every member's self-report, including this node's; never fails. Configured members come first, in their
   * order, followed by the others.
   */
  public CompletableFuture<List<PeerReport>> collectPeerReports(Duration timeout) {
    return components.reports.collect(timeout).thenApply(reports -> {
      components.clusterClock.update();
      return reports;
    });
  }

  /** Running nodes that are not members yet, with their self-reports; never fails. */
  public CompletableFuture<List<Newcomer>> newcomers(Duration timeout) {
    return components.membershipRequests.newcomers(timeout);
  }

  /**
   * Sends an operator's membership request to the leader.
   *
   * @return one sentence on why it was refused; empty if it is done or in progress. Fails with {@link
   *     UnavailableException}
   */
  public CompletableFuture<Optional<String>> changeMembership(MembershipRequest request, Instant deadline) {
    return components.retrier
        .run(Deadline.at(deadline), attemptTimeout -> sendToLeader(request, attemptTimeout),
            components.proposals::isRetryable)
        .thenApply(response -> Optional.of(new String(response, StandardCharsets.UTF_8))
            .filter(refusal -> !refusal.isEmpty()));
  }

  private CompletableFuture<byte[]> sendToLeader(MembershipRequest request, Duration attemptTimeout) {
    String leader = components.group.leader();
    PeerClient client = leader == null ? null : components.members.client(leader);
    if (components.settings.self().equals(leader)) {
      return components.membershipRequests.handle(request.encode());
    }
    return client == null
        ? CompletableFuture.failedFuture(new UnavailableException(Reason.NO_LEADER, "no leader is known"))
        : client.send(PeerRpc.Kind.MEMBERSHIP, request.encode(), attemptTimeout);
  }

  /**
   * Transfers leadership. No proposal is lost: queued ones go to the new leader. Fails with {@link
   * UnavailableException} if this node is not the leader or the target does not take over in time; a membership change
   * in progress may use up that time.
   *
   * @param target a member's name, or null for the best of the {@link TransferCandidates}
   */
  public CompletableFuture<@Nullable Void> transferLeadership(@Nullable String target, Duration timeout) {
    return components.transfer.transferTo(target, timeout);
  }

  /**
   * Sets the handler for other nodes' {@link #broadcast} requests, which get no response until then.
   *
   * @param handler must not block; if it throws, the exception is logged and the caller gets no response
   */
  public void setBroadcastHandler(UnaryOperator<byte[]> handler) {
    components.applicationRpc.setBroadcastHandler(handler);
  }

  /**
   * Broadcasts an application request to all other members and returns the responses that arrive in time. Never fails.
   */
  public CompletableFuture<List<byte[]>> broadcast(byte[] request, Duration timeout) {
    return components.applicationRpc.broadcast(request, timeout);
  }

  /**
   * Sets the handler for other nodes' {@link #runTask} tasks, which are refused until then.
   *
   * @param handler runs on its own thread and may block; if it throws, the exception is logged and the outcome is unknown
   *     to the caller
   */
  public void setTaskHandler(UnaryOperator<byte[]> handler) {
    components.applicationRpc.setTaskHandler(handler);
  }

  /**
   * Runs an application task on another member. Fails with {@link UnavailableException}, with an unknown outcome if the
   * task may have arrived. The data passes through buffers that are not wiped.
   *
   * @param peer its name; {@link IllegalArgumentException} if it is not another member
   */
  public CompletableFuture<byte[]> runTask(String peer, byte[] task, Duration timeout) {
    return components.applicationRpc.runTask(peer, task, timeout);
  }

  /** Like {@link #runTask}, after a full handshake. An open connection may predate the removal of the peer's CA. */
  public CompletableFuture<byte[]> runTaskOnNewConnection(String peer, byte[] task, Duration timeout) {
    Member member = components.members.all().get(peer);
    if (member == null) {
      throw new IllegalArgumentException("node '" + peer + "' is not one of the other members");
    }
    PeerClient client = components.newConnections.apply(member);
    return client.send(PeerRpc.Kind.TASK, task, timeout).whenCompleteAsync((_, _) -> client.close(),
        Thread::startVirtualThread);
  }
  /**
   * Permanently stops this node from participating, because its state cannot be trusted. Writes a durable marker that
   * blocks later starts, then exits through {@link Halt}. May be called from any thread, more than once.
   *
   * @param reason one sentence, shown in the marker, in the log and at later starts
   */
  public void fence(String reason) {
    components.fence(reason);
  }

  /**
   * Exits the process because the store is corrupt, and makes the next start rebuild it. May be called from any thread,
   * more than once, even during startup.
   *
   * @param damage one sentence that names the store
   */
  public static void haltOnStoreDamage(RaftSettings settings, DamagedException damage) {
    StoreDamage.halt(settings, damage);
  }

  /** The metrics that Ratis has recorded for the node {@code self} in this process; all zero before it starts. */
  public static RaftMeters meters(String self) {
    return RatisMeters.of(self);
  }

  public RaftFiles files() {
    return components.files;
  }

  /**
   * Pads the Raft log with enough empty entries that the next snapshot purges all current entries, on every node,
   * and gives slower followers time to receive them. Blocks for seconds; other callers are not blocked. Fails with
   * {@link UnavailableException} if this node is not the leader.
   */
  public void padLog() throws UnavailableException, InterruptedException {
    RatisGroup group = components.group;
    if (!group.isReadyLeader()) {
      throw new UnavailableException(Reason.NOT_LEADER, "this node is not the leader");
    }
    try {
      new LogPadding(components.settings, group::append,
          () -> components.clockPoller.nextTimestamp(group.term()).join())
          .appendPadding();
    } catch (CompletionException e) {
      throw new UnavailableException(Reason.NOT_LEADER, "cannot pad the Raft log: " + e.getMessage());
    }
    long paddedIndex = group.commitIndex();
    LogPadding.awaitFollowers(() -> group.haveResponsiveFollowersCommitted(paddedIndex), PADDING_CATCH_UP_TIMEOUT);
  }

  /** Makes the leader append an empty entry, so that a snapshot has something new to cover. */
  public void appendEmptyEntry() {
    if (components.group.isReadyLeader()) {
      components.batcher.flush();
      return;
    }
    components.reads.requestEmptyEntry();
  }

  /** Transfers leadership if possible, stops, and closes the replica; idempotent. */
  @Override
  public void close() {
    components.close();
  }

  /** For tests: stops without transferring leadership, as close to a crash as is possible in one process. */
  public void closeNow() {
    components.closeNow();
  }

  /** For tests: the voters in the Raft configuration. */
  public Voters voters() {
    return components.group.voters();
  }

  /** For tests: how many proposals to this peer were abandoned. */
  int abandonedProposals(String peer) {
    PeerClient client = components.members.client(peer);
    return client == null ? 0 : client.abandonedProposals();
  }

  /** For tests: the dead-leader detector. */
  public DeadLeaderDetector deadLeaderDetector() {
    return components.deadLeaderDetector;
  }

  /** For tests that stop Ratis without this node's knowledge. */
  RaftServer ratis() {
    return components.server;
  }
}
