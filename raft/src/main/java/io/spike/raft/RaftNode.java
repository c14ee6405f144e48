package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.clock.ClockGuard;
import io.spike.raft.clock.ClockRounds;
import io.spike.raft.clock.ClockSkewTransfer;
import io.spike.raft.marker.Inheritance;
import io.spike.raft.marker.Marker;
import io.spike.raft.membership.Changes;
import io.spike.raft.membership.EmptyStartCheck;
import io.spike.raft.membership.Joining;
import io.spike.raft.membership.LeaderWatch;
import io.spike.raft.membership.LeadershipTransfer;
import io.spike.raft.membership.MemberReports;
import io.spike.raft.membership.Members;
import io.spike.raft.membership.MembershipRequests;
import io.spike.raft.membership.Newcomers;
import io.spike.raft.membership.Replacements;
import io.spike.raft.model.Halt;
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
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a Raft group that replicates a {@link Replica}. Thread-safe.
 *
 * <p>What is chained to a future of this class must not block: it may run on a thread of a peer's connection, or before others
 * who wait are answered. Never on a thread on which Ratis applies.
 */
public final class RaftNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final Duration TRANSFER_ON_CLOSE = Duration.ofSeconds(3);
  private static final Duration WAIT_WITHOUT_QUORUM = Duration.ofSeconds(1);

  private final RaftSettings settings;
  private final Replica replica;
  private final Supplier<byte[]> facts;
  private final NodeDirectory directory;
  private final PeerName self;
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
  private final MemberReports reports;
  private final MembershipRequests orders;
  private final LeadershipTransfer transfer;
  private final LeaderWatch leaderWatch;
  private final SelfCheck watch;
  private final PeerRpcHandler answers;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean closing;

  /**
   * Starts a node: checks the directory, recovers the log, listens. Returns at once; a leader may be found later.
   *
   * @param settings how to take part
   * @param replica driven from now on, and closed with this node; left open when this method fails
   * @param identity for mTLS with the peers, both directions; rotation is picked up
   * @param peers which SPIFFE IDs are nodes of this cluster
   * @param facts what this node tells its peers about itself; asked often, so it must not block, and be small
   * @param candidates whom to hand leadership to
   * @throws IOException with one sentence that names the file, directory or address; no thread is left behind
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
   * Throws when the directory holds another cluster or another node; changes nothing. For what must not be opened beside a
   * foreign Raft log.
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
    Inheritance inheritance = new Inheritance(settings);
    timer = new ScheduledThreadPoolExecutor(1,
        Thread.ofPlatform().daemon().name("raft-timer-" + settings.self()).factory());
    timer.setRemoveOnCancelPolicy(true);
    // Once this node is closed, whoever waits has been told so.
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
    GroupParticipation part = new GroupParticipation(this::group, members, clockRounds, batcher, install,
        () -> closing);
    machine = new ReplicaStateMachine(replica, taken, settings,
        new MachineEvents(settings.directory(), this::group, members, waiters, batcher, install, lone, this::watch,
            () -> closing, executor));
    reads = new Reads(self, part, machine::answered, members.clients(), waiters, submitter, executor, timer);
    snapshots = new SnapshotTaker(settings, replica, taken, waiters, part, machine::bytesSinceSnapshot,
        executor);
    files = new RaftFiles(settings, directory.log(), install, snapshots, inheritance);
    SnapshotService snapshotService = new SnapshotService(taken, snapshots::coverMoreThan);
    RaftGroupId groupId = RaftGroupId.valueOf(settings.groupId());
    try {
      server = RaftServer.newBuilder().setServerId(self.id())
          .setGroup(RaftGroup.valueOf(groupId, firstVoters()))
          .setStateMachine(machine).setProperties(RatisSettings.of(settings))
          .setParameters(Transport.parameters(settings, self, identity, peers, addresses, lone::lasts,
              List.of(new PeerService((kind, question) -> answers().answer(kind, question)).definition(),
                  snapshotService.definition())))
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
    Replacements replacements = new Replacements(changes, replica::isBlank);
    reports = new MemberReports(members, clockRounds, this::self, replacements::waiting, executor);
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
        orders, joining, lone, replacements, leaderWatch, () -> closing, executor);
  }

  /** Who votes until the log says otherwise. A node that was replaced does not know, and waits until it is taken in. */
  private List<RaftPeer> firstVoters() {
    return self.generation() > 0
        ? List.of()
        : settings.members().stream().map(
            member -> RaftPeer.newBuilder().setId(member.id()).setAddress(member.raftAddress()).build()).toList();
  }

  private PeerChannel connect(Member member, SslContext tls) {
    return new PeerChannel(addresses.target(member.id(), member.raftAddress()), tls,
        Grpc.addressedTo(settings.groupId(), member.id()));
  }

  private @Nullable String address(String name) {
    return members.address(name);
  }

  private Member member(String id) {
    return Objects.requireNonNull(members.all().get(id), id);
  }

  /** Lambdas made in the constructor run only after the group is there, and what is made behind it. */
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
    watch.noteMeta();
    members.configured(group.members());
    leaderWatch.start();
    timer.scheduleWithFixedDelay(waiters::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(submitter::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(watch::look), 1, 1, TimeUnit.SECONDS);
    LOG.info("node {} of group {} listens on {}:{}", self, settings.groupId(), settings.bindHost(),
        settings.me().port());
  }

  /**
   * Has a proposal decided and applied, whichever node leads. The same bytes may reach the log more than once when an
   * attempt's fate is unknown: the replica must recognise a request it has seen.
   *
   * @param proposal as {@link io.spike.store.log.BatchFrame} carries it; not changed afterwards by the caller
   * @param deadline attempts go on until then
   * @return the outcome that {@link Replica#apply} gave for it; fails with {@link UnavailableException}, at the deadline at the
   *         latest; what is chained to it must not block
   */
  public CompletableFuture<byte[]> submit(byte[] proposal, Instant deadline) {
    return proposals.submit(proposal, deadline);
  }

  /**
   * Waits until reading the local replica is linearizable: it then reflects every write acknowledged by any node before
   * this call. Fails with {@link UnavailableException}; then another node may be asked.
   *
   * @param deadline at latest; it fails earlier when this node cannot confirm although it should be able to
   */
  public CompletableFuture<@Nullable Void> confirmRead(Instant deadline) {
    return reads.confirm(deadline);
  }

  /** Waits until the local replica stands at {@code raftIndex} or later; fails with LAGGING at the deadline. */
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

  /** What this node knows; no network. */
  public RaftStatus status() {
    Role role = group.role();
    return new RaftStatus(settings.self(), role, role == Role.CLOSED ? null : group.leader(), group.leads(),
        group.term(), replica.applied().index(), group.committed(), install.underWay());
  }

  /** How far each voter's clock is ahead of the middle one, by name; a leader alone knows, and has learnt it lately. */
  public Map<String, Duration> clockOffsets() {
    return group.leads()
        ? clocks.offsets().entrySet().stream().collect(
            Collectors.toMap(offset -> PeerName.parse(offset.getKey()).name(), Map.Entry::getValue))
        : Map.of();
  }

  /** Names of those that have a vote by Raft's configuration, as this node knows it; empty where it knows none. */
  public Set<String> members() {
    return group.voters().current().stream().map(voter -> PeerName.parse(voter).name())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Where the member of this name is reached by the others, {@code host:port}; empty where there is none. */
  public Optional<String> addressOf(String name) {
    return Optional.ofNullable(members.address(name));
  }

  /**
   * Asks every member about itself, this node included; never fails. Those of the settings come first, in their order, the
   * others behind them.
   */
  public CompletableFuture<List<PeerReport>> peers(Duration timeout) {
    return reports.ask(timeout);
  }

  private SelfReport self() {
    long clock = ClockGuard.nanos(settings.clock().instant());
    // The term last: it must be no older than the rest.
    Role role = group.role();
    return new SelfReport(self.generation(), group.term(), role, replica.applied().index(), clock, facts.get());
  }

  /** Nodes that run and are no members yet, asked about themselves; never fails. */
  public CompletableFuture<List<Newcomer>> newcomers(Duration timeout) {
    return orders.newcomers(timeout);
  }

  /**
   * Has the leader do what an operator wants of the members.
   *
   * @return why it is refused, one sentence; empty when it is done, or on its way. Fails with {@link UnavailableException}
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
   * Hands leadership over; no proposal is lost, those waiting go to the new leader. Fails with
   * {@link UnavailableException} when this node does not lead or the other one does not take over in time, which a change of
   * members in progress may use up.
   *
   * @param to name of a member, or null for the best of the {@link TransferCandidates}
   */
  public CompletableFuture<@Nullable Void> transferLeadership(@Nullable String to, Duration timeout) {
    return transfer.to(to, timeout);
  }

  /**
   * Sets what answers the questions that {@link #askOthers} of other nodes asks; until then they get no answer.
   *
   * @param answers must not block; what it throws is logged, and the other side gets no answer
   */
  public void answerOthers(UnaryOperator<byte[]> answers) {
    upper.answerWith(answers);
  }

  /** Asks every other member a question of the layer above; the answers of those that gave one in time. Never fails. */
  public CompletableFuture<List<byte[]>> askOthers(byte[] question, Duration timeout) {
    return upper.askAll(question, timeout);
  }

  /**
   * Sets what does the tasks that {@link #ask} of other nodes brings; until then they are refused.
   *
   * @param work runs on a thread of its own and may block; what it throws is logged, and the other side does not learn what
   *     became of its task
   */
  public void doTasks(UnaryOperator<byte[]> work) {
    upper.workWith(work);
  }

  /**
   * Has one other member do a task of the layer above. Fails with {@link UnavailableException}, its outcome unknown when the
   * task may have arrived. What is sent passes through buffers that nobody wipes.
   *
   * @param peer its name; {@link IllegalArgumentException} when it is no other member
   */
  public CompletableFuture<byte[]> ask(String peer, byte[] task, Duration timeout) {
    return upper.ask(peer, task, timeout);
  }

  /**
   * Ends this node's part in the group for good, since what it holds must not be trusted: leaves a durable mark that no later
   * start passes, then ends the process through {@link Halt}. May be called from any thread, more than once.
   *
   * @param reason one sentence; it stands in the mark, in the log and in what a later start says
   */
  public void fence(String reason) {
    try {
      Marker.fence(settings).set(reason);
    } catch (IOException e) {
      // Whatever found this out finds it out again after the restart.
      LOG.error("the fence of {} could not be written", settings.directory(), e);
    }
    settings.halt().end("node " + settings.self() + " is fenced: " + reason, new IllegalStateException(reason));
  }

  /**
   * Ends the process since files of the store do not hold what was written, and has the next start rebuild it. May be called
   * from any thread, more than once, also while a node starts.
   *
   * @param settings of the node
   * @param damage one sentence that names the store
   */
  public static void storeDamaged(RaftSettings settings, DamagedException damage) {
    StoreDamage.halt(settings, damage);
  }

  /** The metrics that Ratis has recorded for the node {@code self} in this process; all zero before it starts. */
  public static RaftMeters meters(String self) {
    return RatisMeters.of(self);
  }

  /** What this node holds of the Raft log and of snapshots. */
  public RaftFiles files() {
    return files;
  }

  /**
   * Writes so many empty entries that all the Raft log holds now leaves it with the next snapshot, on this node and on every
   * other one. Blocks for seconds; callers go on meanwhile. Fails with {@link UnavailableException} when this node does not
   * lead.
   */
  public void fillLog() throws UnavailableException {
    if (!group.leads()) {
      throw new UnavailableException(Reason.NOT_LEADER, "this node does not lead");
    }
    try {
      new LogPadding(settings, group::append, () -> clockRounds.stamp(group.term()).join()).fill();
    } catch (CompletionException e) {
      throw new UnavailableException(Reason.NOT_LEADER, "the Raft log could not be filled: " + e.getMessage());
    }
  }

  /** Has the leader append an empty entry, so that there is something new to cover. */
  public void advance() {
    if (group.leads()) {
      batcher.nudge();
      return;
    }
    reads.nudgeLeader();
  }

  /** Hands leadership over if it can, stops, and closes the replica; idempotent. */
  @Override
  public void close() {
    if (!closed.get() && group.leads() && !members.clients().isEmpty()) {
      transferLeadership(null, TRANSFER_ON_CLOSE).handle((_, error) -> {
        if (error != null) {
          LOG.info("closing without a successor: {}", error.getMessage());
        }
        return null;
      }).join();
    }
    closeNow();
  }

  /** Stops without handing leadership over, as near to a crash as one process allows; for tests. */
  public void closeNow() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    closing = true;
    leaderWatch.close();
    batcher.refuseQueued(Reason.CLOSED, "this node closes");
    install.interrupt();
    snapshots.close();
    RatisServers.closeQuietly(server);
    watch.noteMeta();
    submitter.close();
    waiters.close();
    stopOwnThreads();
    replica.close();
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("Raft directory {} could not be unlocked", settings.directory(), e);
    }
  }

  /** For tests: who has a vote, to Raft. */
  public Voters voters() {
    return group.voters();
  }

  /** For tests: how many proposals to this peer were not waited for. */
  int givenUp(String peer) {
    PeerClient client = members.client(peer);
    return client == null ? 0 : client.givenUp();
  }

  /** For tests: what saw leaders end. */
  public LeaderWatch leaderWatch() {
    return leaderWatch;
  }

  /** For tests that end Ratis behind our back. */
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
