package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.clock.ClockGuard;
import io.spike.raft.clock.ClockRounds;
import io.spike.raft.clock.ClockSkewTransfer;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.marker.Inheritance;
import io.spike.raft.marker.Marker;
import io.spike.raft.membership.Changes;
import io.spike.raft.membership.EmptyStartCheck;
import io.spike.raft.membership.HistoryExchange;
import io.spike.raft.membership.Joining;
import io.spike.raft.membership.LeaderWatch;
import io.spike.raft.membership.LeadershipTransfer;
import io.spike.raft.membership.MemberReports;
import io.spike.raft.membership.Members;
import io.spike.raft.membership.MembershipRequests;
import io.spike.raft.membership.Newcomers;
import io.spike.raft.membership.Replacements;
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
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.node.GroupParticipation;
import io.spike.raft.node.MachineEvents;
import io.spike.raft.node.PeerRpcHandler;
import io.spike.raft.node.SelfCheck;
import io.spike.raft.node.SnapshotInstall;
import io.spike.raft.peer.AddressBook;
import io.spike.raft.peer.ApplicationRpc;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.PeerService;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.peer.Transport;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.RatisMeters;
import io.spike.raft.ratis.RatisServers;
import io.spike.raft.ratis.RatisSettings;
import io.spike.raft.ratis.ReplicaStateMachine;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.read.Reads;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.raft.recovery.StoreDamage;
import io.spike.raft.recovery.StoredHistory;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.raft.snapshot.SnapshotFetcher;
import io.spike.raft.snapshot.SnapshotService;
import io.spike.raft.snapshot.SnapshotTaker;
import io.spike.raft.write.Batcher;
import io.spike.raft.write.Deadline;
import io.spike.raft.write.LogPadding;
import io.spike.raft.write.Proposals;
import io.spike.raft.write.Submitter;
import io.spike.store.files.DamagedException;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptors;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a Raft group that replicates a {@link Replica}. Thread-safe.
 *
 * <p>Callbacks on this class's futures must not block: they may run on a peer connection's thread, or ahead of other
 * waiting callers. They never run on Ratis' apply thread.
 */
public final class RaftNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final Duration TRANSFER_ON_CLOSE = Duration.ofSeconds(3);
  private static final Duration PADDING_CATCH_UP = Duration.ofSeconds(10);
  private static final Duration WAIT_WITHOUT_QUORUM = Duration.ofSeconds(1);

  private final RaftSettings settings;
  private final Replica replica;
  private final Supplier<byte[]> facts;
  private final NodeDirectory directory;
  private final PeerName self;
  private final LocalHistory history;
  private final Executor executor = task -> Thread.ofVirtual().start(task);
  private final ScheduledThreadPoolExecutor timer;
  private final AddressBook addresses;
  private final Members members;
  private final AppliedWaiters waiters;
  private final ClockGuard clocks;
  private final ClockRounds clockRounds;
  private final Batcher batcher;
  private final ReplicaStateMachine machine;
  private final Reads reads;
  private final Submitter submitter;
  private final Proposals proposals;
  private final ApplicationRpc upper;
  private final SnapshotInstall install;
  private final SnapshotTaker snapshots;
  private final RaftFiles files;
  private final RaftServer server;
  private final RatisGroup group;
  private final HistoryExchange histories;
  private final MemberReports reports;
  private final MembershipRequests orders;
  private final LeadershipTransfer transfer;
  private final LeaderWatch leaderWatch;
  private final SelfCheck watch;
  private final PeerRpcHandler answers;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean closing;

  /**
   * Starts a node: checks the directory, recovers the log and listens. Returns without waiting for a leader.
   *
   * @param replica driven from now on and closed with this node; left open if this method fails
   * @param identity for mTLS with peers in both directions; rotation is picked up
   * @param peers which SPIFFE IDs are nodes of this cluster
   * @param facts supplies the status that this node reports to its peers; called often, so it must be small and must
   *     not block
   * @param candidates chooses the target of a leadership transfer
   * @throws IOException with one sentence that names the file, directory or address; no thread is left running
   */
  public static RaftNode start(RaftSettings settings, Replica replica, SvidSource identity, Predicate<SpiffeId> peers,
      Supplier<byte[]> facts, TransferCandidates candidates) throws IOException {
    NodeDirectory directory = NodeDirectory.open(settings);
    try {
      Optional<String> fenced = Marker.fence(settings).reason();
      if (fenced.isPresent()) {
        throw new IOException("Raft directory " + settings.directory() + " is fenced: " + fenced.get());
      }
      SnapshotDirectory snapshots = new SnapshotDirectory(directory.snapshots(), directory.temporary());
      LogCheck.beforeStart(directory.log(), replica.applied(), snapshots.newest());
      RatisServers.checkPort(settings);
      RaftNode node = new RaftNode(settings, replica, identity, peers, facts, candidates, directory, snapshots);
      node.listen();
      return node;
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
  public static void refuseForeign(RaftSettings settings) throws IOException {
    NodeDirectory.refuseForeign(settings);
  }

  private RaftNode(RaftSettings settings, Replica replica, SvidSource identity, Predicate<SpiffeId> peers,
      Supplier<byte[]> facts, TransferCandidates candidates, NodeDirectory directory, SnapshotDirectory taken)
      throws IOException {
    this.settings = settings;
    this.replica = replica;
    this.facts = facts;
    this.directory = directory;
    this.self = directory.self();
    history = new LocalHistory(settings.self(), new HistoryFile(directory.group()),
        StoredHistory.of(directory, replica));
    Inheritance inheritance = new Inheritance(settings);
    timer = new ScheduledThreadPoolExecutor(1,
        Thread.ofPlatform().daemon().name("raft-timer-" + settings.self()).factory());
    timer.setRemoveOnCancelPolicy(true);
    // Once this node is closed, all waiters have already been failed.
    timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    SslContext tls = Transport.client(identity, peers);
    addresses = new AddressBook(this::address);
    Function<Member, PeerClient> connection = member -> new PeerClient(member.id(), connect(member, tls),
        settings.connectionMaxAge(), timer);
    KnownMembers known = new KnownMembers(settings);
    members = new Members(settings.self(), known.all(), connection);
    EmptyStartCheck lone = new EmptyStartCheck(settings, self, known, () -> group().voters(), connection, this::fence,
        executor);
    upper = new ApplicationRpc(settings.self(), members.clients(), executor);
    waiters = new AppliedWaiters(replica, executor);
    install = new SnapshotInstall(new SnapshotFetcher(taken, directory.temporary(),
        settings.snapshotBytesPerSecond(), inheritance, peer -> connect(member(peer), tls)), replica, waiters);
    clocks = new ClockGuard(self.toString(), settings.clock(), System::nanoTime, () -> group().voters());
    clockRounds = new ClockRounds(clocks, members.clients(), executor);
    batcher = new Batcher(entry -> group().append(entry), () -> !closing && group().leads(),
        () -> clockRounds.stamp(group().term()),
        (task, time) -> timer.schedule(() -> executor.execute(task), time.toNanos(), TimeUnit.NANOSECONDS), executor);
    submitter = new Submitter(executor, timer);
    proposals = new Proposals(settings.self(), members.clients(), batcher, submitter, () -> group().leader(),
        () -> closing);
    machine = new ReplicaStateMachine(replica, history, taken, settings,
        new MachineEvents(settings.directory(), this::group, members, waiters, batcher, install, lone, this::watch,
            () -> closing, executor));
    GroupParticipation part = new GroupParticipation(this::group, machine, members, clockRounds, batcher, install,
        () -> closing);
    reads = new Reads(self, part, () -> Math.max(group().committed(), replica.applied().index()), members.clients(),
        waiters, submitter, executor, timer);
    snapshots = new SnapshotTaker(settings, replica, taken, waiters, part, machine::bytesSinceSnapshot,
        executor);
    files = new RaftFiles(settings, directory.log(), install, snapshots, inheritance);
    SnapshotService snapshotService = new SnapshotService(taken, snapshots::coverMoreThan);
    RaftGroupId groupId = RaftGroupId.valueOf(settings.groupId());
    try {
      server = RaftServer.newBuilder().setServerId(self.id())
          .setGroup(RaftGroup.valueOf(groupId, firstVoters()))
          .setStateMachine(machine).setProperties(RatisSettings.of(settings))
          .setParameters(Transport.parameters(settings, self, identity, peers, addresses, lone::lasts, history,
              () -> group().term(),
              List.of(new PeerService(history, (kind, question) -> answers().answer(kind, question)).definition(),
                  ServerInterceptors.intercept(snapshotService.definition(), Grpc.onlyFrom(history)))))
          .setOption(RaftStorage.StartupOption.RECOVER).build();
    } catch (IOException | RuntimeException e) {
      stopOwnThreads();
      throw RatisServers.startFailure(settings, directory, e);
    }
    try {
      group = new RatisGroup(server, groupId);
    } catch (IOException | RuntimeException e) {
      closing = true;
      RatisServers.closeQuietly(server);
      stopOwnThreads();
      throw RatisServers.startFailure(settings, directory, e);
    }
    Newcomers newcomers = new Newcomers();
    Changes changes = new Changes(members.all(), self, group, this::peers, batcher::nudge, executor);
    Replacements replacements = new Replacements(changes, () -> !history.current().hasData());
    histories = new HistoryExchange(settings, history, members, known, group,
        name -> replacements.waiting(name).isPresent(), executor);
    reports = new MemberReports(members, clockRounds, this::self,
        name -> replacements.waiting(name).or(() -> histories.describe(name)), executor);
    transfer = new LeadershipTransfer(settings.self(), members, group, batcher, this::peers, candidates, executor);
    orders = new MembershipRequests(settings.self(), changes, members, newcomers, connection,
        candidate -> transferLeadership(candidate, TRANSFER_ON_CLOSE), executor);
    Joining joining = new Joining(settings, self, members, known, directory.log(), group);
    leaderWatch = new LeaderWatch(self, members, group, () -> candidates.mayLead(reports.own(settings.self())),
        executor, timer);
    watch = new SelfCheck(settings, directory.log(), group, new ClockSkewTransfer(clocks, candidates, settings.self()),
        () -> peers(ClockGuard.LONGEST_ROUND), candidate -> transferLeadership(candidate, TRANSFER_ON_CLOSE), snapshots,
        install,
        joining, () -> closing);
    answers = new PeerRpcHandler(settings, this::self, directory.log(), batcher, reads, upper, group, members,
        newcomers,
        orders, joining, lone, histories, replacements, leaderWatch, () -> closing, executor);
  }

  /** The initial voters, until the log has a configuration. A replaced node has none and waits until it is added. */
  private List<RaftPeer> firstVoters() {
    return self.generation() > 0
        ? List.of()
        : settings.members().stream().map(
            member -> RaftPeer.newBuilder().setId(member.id()).setAddress(member.raftAddress()).build()).toList();
  }

  private PeerChannel connect(Member member, SslContext tls) {
    return new PeerChannel(addresses.target(member.id(), member.raftAddress()), tls,
        Grpc.addressedTo(settings.groupId(), member.id()), history::current);
  }

  private @Nullable String address(String name) {
    return members.address(name);
  }

  private Member member(String id) {
    return Objects.requireNonNull(members.all().get(id), id);
  }

  /** Lambdas created in the constructor run only after the group, and the fields after it, are initialized. */
  private RatisGroup group() {
    return group;
  }

  private SelfCheck watch() {
    return watch;
  }

  private PeerRpcHandler answers() {
    return answers;
  }

  private void listen() throws IOException {
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      closing = true;
      RatisServers.closeQuietly(server);
      stopOwnThreads();
      throw RatisServers.startFailure(settings, directory, e);
    }
    watch.copyMetaFiles();
    members.configured(group.members());
    leaderWatch.start();
    timer.scheduleWithFixedDelay(waiters::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(submitter::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(watch::look), 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(histories::run), 0, 1, TimeUnit.SECONDS);
    LOG.info("node {} of Raft group {} is listening on {}:{}", self, settings.groupId(), settings.bindHost(),
        settings.me().port());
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
    return proposals.submit(proposal, deadline);
  }

  /**
   * Waits until a read of the local replica is linearizable, that is, reflects every write that any node acknowledged
   * before this call. Fails with {@link UnavailableException}, after which the caller may try another node.
   *
   * @param deadline fails by then, or earlier if this node cannot confirm although it should be able to
   */
  public CompletableFuture<@Nullable Void> confirmRead(Instant deadline) {
    return reads.confirm(deadline);
  }

  /** Waits until the local replica has applied {@code raftIndex}; fails with LAGGING at the deadline. */
  public CompletableFuture<@Nullable Void> awaitApplied(long raftIndex, Instant deadline) {
    return reads.awaitApplied(raftIndex, deadline);
  }

  /**
   * Shortens the deadline of a request while elections keep failing. Waiting out an election is useful; without a quorum the client
   * would time out before it learns the cause.
   */
  public Instant shortenWithoutQuorum(Instant deadline) {
    if (!machine.isLeaderless() || group.leader() != null) {
      return deadline;
    }
    Instant soon = Instant.now().plus(WAIT_WITHOUT_QUORUM);
    return soon.isBefore(deadline) ? soon : deadline;
  }

  /** This node's local view; makes no network call. */
  public RaftStatus status() {
    Role role = group.role();
    return new RaftStatus(settings.self(), role, role == Role.CLOSED ? null : group.leader(), group.leads(),
        group.term(), replica.applied().index(), group.committed(), install.underWay(),
        machine.snapshotsInstalled());
  }

  /** How this node's data relates to its peers'; makes no network call. */
  public HistoryStatus history() {
    return histories.status();
  }

  /**
   * Completes, with the reason, if this node has no data and meets a node of another history that has. It then refuses all peers, and
   * its owner must close it and start it again through {@link Recovery}. Callbacks may block.
   */
  public CompletableFuture<String> gaveWay() {
    return histories.gaveWay();
  }

  /** How far each voter's clock is ahead of the median, by name, from recent measurements. Known only on the leader. */
  public Map<String, Duration> clockOffsets() {
    return group.leads()
        ? clocks.offsets().entrySet().stream().collect(
            Collectors.toMap(offset -> PeerName.parse(offset.getKey()).name(), Map.Entry::getValue))
        : Map.of();
  }

  /** The voters' names in the Raft configuration known to this node; empty if it has none. */
  public Set<String> members() {
    return group.voters().current().stream().map(voter -> PeerName.parse(voter).name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The {@code host:port} at which peers reach the named member; empty if there is no such member. */
  public Optional<String> addressOf(String name) {
    return Optional.ofNullable(members.address(name));
  }

  /**
   * Collects every member's self-report, including this node's; never fails. Configured members come first, in their
   * order, followed by the others.
   */
  public CompletableFuture<List<PeerReport>> peers(Duration timeout) {
    return reports.ask(timeout);
  }

  private SelfReport self() {
    long clock = ClockGuard.nanos(settings.clock().instant());
    // Read the term last: it must be no older than the rest.
    Role role = group.role();
    return new SelfReport(self.generation(), group.term(), role, replica.applied().index(), clock, facts.get());
  }

  /** Running nodes that are not members yet, with their self-reports; never fails. */
  public CompletableFuture<List<Newcomer>> newcomers(Duration timeout) {
    return orders.newcomers(timeout);
  }

  /**
   * Sends an operator's membership request to the leader.
   *
   * @return one sentence on why it was refused; empty if it is done or in progress. Fails with {@link
   *     UnavailableException}
   */
  public CompletableFuture<Optional<String>> order(MembershipRequest order, Instant deadline) {
    return submitter.run(Deadline.at(deadline), limit -> toLeader(order, limit), proposals::again)
        .thenApply(answer -> Optional.of(new String(answer, StandardCharsets.UTF_8)).filter(why -> !why.isEmpty()));
  }

  private CompletableFuture<byte[]> toLeader(MembershipRequest order, Duration limit) {
    String leader = group.leader();
    PeerClient client = leader == null ? null : members.client(leader);
    if (settings.self().equals(leader)) {
      return orders.order(order.encode());
    }
    return client == null
        ? CompletableFuture.failedFuture(new UnavailableException(Reason.NO_LEADER, "no leader is known"))
        : client.ask(PeerRpc.Kind.ORDER, order.encode(), limit);
  }

  /**
   * Transfers leadership. No proposal is lost: queued ones go to the new leader. Fails with {@link
   * UnavailableException} if this node is not the leader or the target does not take over in time; a membership change
   * in progress may use up that time.
   *
   * @param to a member's name, or null for the best of the {@link TransferCandidates}
   */
  public CompletableFuture<@Nullable Void> transferLeadership(@Nullable String to, Duration timeout) {
    return transfer.to(to, timeout);
  }

  /**
   * Sets the handler for other nodes' {@link #askOthers} requests, which get no response until then.
   *
   * @param answers must not block; if it throws, the exception is logged and the caller gets no response
   */
  public void answerOthers(UnaryOperator<byte[]> answers) {
    upper.answerWith(answers);
  }

  /**
   * Broadcasts an application request to all other members and returns the responses that arrive in time. Never fails.
   */
  public CompletableFuture<List<byte[]>> askOthers(byte[] question, Duration timeout) {
    return upper.askAll(question, timeout);
  }

  /**
   * Sets the handler for other nodes' {@link #ask} tasks, which are refused until then.
   *
   * @param work runs on its own thread and may block; if it throws, the exception is logged and the outcome is unknown
   *     to the caller
   */
  public void doTasks(UnaryOperator<byte[]> work) {
    upper.workWith(work);
  }

  /**
   * Runs an application task on another member. Fails with {@link UnavailableException}, with an unknown outcome if the
   * task may have arrived. The data passes through buffers that are not wiped.
   *
   * @param peer its name; {@link IllegalArgumentException} if it is not another member
   */
  public CompletableFuture<byte[]> ask(String peer, byte[] task, Duration timeout) {
    return upper.ask(peer, task, timeout);
  }

  /**
   * Permanently stops this node from participating, because its state cannot be trusted. Writes a durable marker that
   * blocks later starts, then exits through {@link Halt}. May be called from any thread, more than once.
   *
   * @param reason one sentence, shown in the marker, in the log and at later starts
   */
  public void fence(String reason) {
    try {
      Marker.fence(settings).set(reason);
    } catch (IOException e) {
      // Whatever detected the fault will detect it again after the restart.
      LOG.error("cannot write the fence marker in {}", settings.directory(), e);
    }
    settings.halt().end("node " + settings.self() + " is fenced: " + reason, new IllegalStateException(reason));
  }

  /**
   * Exits the process because the store is corrupt, and makes the next start rebuild it. May be called from any thread,
   * more than once, even during startup.
   *
   * @param damage one sentence that names the store
   */
  public static void storeDamaged(RaftSettings settings, DamagedException damage) {
    StoreDamage.halt(settings, damage);
  }

  /** The metrics that Ratis has recorded for the node {@code self} in this process; all zero before it starts. */
  public static RaftMeters meters(String self) {
    return RatisMeters.of(self);
  }

  public RaftFiles files() {
    return files;
  }

  /**
   * Pads the Raft log with enough empty entries that the next snapshot purges all current entries, on every node,
   * and gives slower followers time to receive them. Blocks for seconds; other callers are not blocked. Fails with
   * {@link UnavailableException} if this node is not the leader.
   */
  public void padLog() throws UnavailableException, InterruptedException {
    if (!group.leads()) {
      throw new UnavailableException(Reason.NOT_LEADER, "this node is not the leader");
    }
    try {
      new LogPadding(settings, group::append, () -> clockRounds.stamp(group.term()).join()).fill();
    } catch (CompletionException e) {
      throw new UnavailableException(Reason.NOT_LEADER, "cannot pad the Raft log: " + e.getMessage());
    }
    long padded = group.committed();
    LogPadding.awaitFollowers(() -> group.responsiveFollowersHave(padded), PADDING_CATCH_UP);
  }

  /** Makes the leader append an empty entry, so that a snapshot has something new to cover. */
  public void advance() {
    if (group.leads()) {
      batcher.nudge();
      return;
    }
    reads.nudgeLeader();
  }

  /** Transfers leadership if possible, stops, and closes the replica; idempotent. */
  @Override
  public void close() {
    if (!closed.get() && !gaveWay().isDone() && group.leads() && !members.clients().isEmpty()) {
      transferLeadership(null, TRANSFER_ON_CLOSE).handle((_, error) -> {
        if (error != null) {
          LOG.info("shutting down without transferring leadership: {}", error.getMessage());
        }
        return null;
      }).join();
    }
    closeNow();
  }

  /** For tests: stops without transferring leadership, as close to a crash as is possible in one process. */
  public void closeNow() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    closing = true;
    leaderWatch.close();
    batcher.refuseQueued(Reason.CLOSED, "this node is shutting down");
    install.interrupt();
    snapshots.close();
    RatisServers.closeQuietly(server);
    watch.copyMetaFiles();
    submitter.close();
    waiters.close();
    stopOwnThreads();
    // If Ratis was shutting down already, closing it returned immediately and it may still be applying entries.
    machine.close();
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("Raft directory {} could not be unlocked", settings.directory(), e);
    }
  }

  /** For tests: the voters in the Raft configuration. */
  public Voters voters() {
    return group.voters();
  }

  /** For tests: how many proposals to this peer were abandoned. */
  int givenUp(String peer) {
    PeerClient client = members.client(peer);
    return client == null ? 0 : client.givenUp();
  }

  /** For tests: the dead-leader detector. */
  public LeaderWatch leaderWatch() {
    return leaderWatch;
  }

  /** For tests that stop Ratis without this node's knowledge. */
  RaftServer ratis() {
    return server;
  }

  private void stopOwnThreads() {
    snapshots.close();
    members.close();
    addresses.close();
    timer.shutdownNow();
  }
}
