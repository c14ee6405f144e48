package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.clock.ClockGuard;
import io.spike.raft.clock.ClockPoller;
import io.spike.raft.clock.ClockSkewTransfer;
import io.spike.raft.clock.ClusterClock;
import io.spike.raft.history.HistoryFile;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.marker.MarkerFile;
import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.membership.DeadLeaderDetector;
import io.spike.raft.membership.EmptyStartCheck;
import io.spike.raft.membership.HistoryExchange;
import io.spike.raft.membership.JoinAnnouncer;
import io.spike.raft.membership.LeadershipTransfer;
import io.spike.raft.membership.MemberReports;
import io.spike.raft.membership.Members;
import io.spike.raft.membership.MembershipChanges;
import io.spike.raft.membership.MembershipRequests;
import io.spike.raft.membership.NodeAnnouncements;
import io.spike.raft.membership.NodeReplacements;
import io.spike.raft.model.Member;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Role;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.node.GroupAdapter;
import io.spike.raft.node.PeerRpcHandler;
import io.spike.raft.node.ReplayProgress;
import io.spike.raft.node.SelfCheck;
import io.spike.raft.node.SnapshotInstaller;
import io.spike.raft.node.StateMachineEvents;
import io.spike.raft.peer.AddressBook;
import io.spike.raft.peer.ApplicationRpc;
import io.spike.raft.peer.Grpc;
import io.spike.raft.peer.PeerChannel;
import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerService;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.peer.Transport;
import io.spike.raft.ratis.CommitDemand;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.ratis.RatisServers;
import io.spike.raft.ratis.RatisSettings;
import io.spike.raft.ratis.ReplicaStateMachine;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.read.Reads;
import io.spike.raft.recovery.KnownMembers;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.raft.recovery.StoredHistory;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.raft.snapshot.SnapshotFetcher;
import io.spike.raft.snapshot.SnapshotService;
import io.spike.raft.snapshot.SnapshotTaker;
import io.spike.raft.stall.StallFailover;
import io.spike.raft.stall.StallMonitor;
import io.spike.raft.write.Batcher;
import io.spike.raft.write.ProposalRouter;
import io.spike.raft.write.RequestRetrier;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

/** Creates, starts and stops the components behind a {@link RaftNode}, in the order that they require. Thread-safe. */
final class NodeComponents {

  /** Logs under the name of {@link RaftNode}, which operators know. */
  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  final RaftSettings settings;
  final Replica replica;
  final Members members;
  final ClockGuard clockGuard;
  final ClusterClock clusterClock;
  final ClockPoller clockPoller;
  final Batcher batcher;
  final ReplicaStateMachine stateMachine;
  final Reads reads;
  final RequestRetrier retrier;
  final ProposalRouter proposals;
  final ApplicationRpc applicationRpc;
  final SnapshotInstaller snapshotInstaller;
  final ReplayProgress replayProgress = new ReplayProgress();
  final Function<Member, PeerClient> newConnections;
  final RaftFiles files;
  final RaftServer server;
  final RatisGroup group;
  final HistoryExchange historyExchange;
  final MemberReports reports;
  final MembershipRequests membershipRequests;
  final JoinAnnouncer joinAnnouncer;
  final LeadershipTransfer transfer;
  final DeadLeaderDetector deadLeaderDetector;
  final StallMonitor stallMonitor;

  private final Supplier<byte[]> statusSupplier;
  private final NodeDirectory directory;
  private final PeerName self;
  private final LocalHistory history;
  private final Executor executor = task -> Thread.ofVirtual().start(task);
  private final ScheduledThreadPoolExecutor timer;
  private final AddressBook addresses;
  private final AppliedWaiters waiters;
  private final SnapshotTaker snapshots;
  private final SelfCheck selfCheck;
  private final PeerRpcHandler rpcHandler;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean closing;

  /** Creates the components; none of them listens until {@link #start}. */
  NodeComponents(RaftSettings settings, Replica replica, SvidSource identity, Predicate<SpiffeId> isPeer,
      Supplier<byte[]> statusSupplier, TransferCandidates candidates, NodeDirectory directory,
      SnapshotDirectory snapshotDirectory)
      throws IOException {
    this.settings = settings;
    this.replica = replica;
    this.statusSupplier = statusSupplier;
    this.directory = directory;
    this.self = directory.self();
    history = new LocalHistory(settings.self(), new HistoryFile(directory.group()),
        StoredHistory.of(directory, replica));
    ReceivedFilesTracker receivedFiles = new ReceivedFilesTracker(settings);
    timer = new ScheduledThreadPoolExecutor(1,
        Thread.ofPlatform().daemon().name("raft-timer-" + settings.self()).factory());
    timer.setRemoveOnCancelPolicy(true);
    // Once this node is closed, all waiters have already been failed.
    timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    SslContext tls = Transport.clientSslContext(identity, isPeer);
    addresses = new AddressBook(this::address);
    Function<Member, PeerClient> clientFactory = member -> new PeerClient(member.id(), connect(member, tls),
        settings.connectionMaxAge(), timer);
    // A context of its own has no session to resume.
    newConnections = member -> new PeerClient(member.id(),
        connect(member, Transport.clientSslContext(identity, isPeer)),
        settings.connectionMaxAge(), timer);
    KnownMembers knownMembers = new KnownMembers(settings);
    members = new Members(settings.self(), knownMembers.all(), clientFactory);
    EmptyStartCheck emptyStartCheck = new EmptyStartCheck(settings, self, knownMembers, () -> group().voters(),
        clientFactory,
        this::fence,
        executor);
    applicationRpc = new ApplicationRpc(settings.self(), members.clients(), executor);
    DeadlineSweeper sweeper = new DeadlineSweeper(timer, this::expireRequests);
    waiters = new AppliedWaiters(replica, executor, sweeper::schedule);
    snapshotInstaller = new SnapshotInstaller(new SnapshotFetcher(snapshotDirectory, directory.temporary(),
        settings.snapshotBytesPerSecond(), receivedFiles, peer -> connect(member(peer), tls)), replica, waiters);
    clockGuard = new ClockGuard(self.toString(), settings.clock(), System::nanoTime, () -> group().voters());
    clusterClock = new ClusterClock(self.toString(), settings.clock(), System::nanoTime, () -> group().voters());
    clockPoller = new ClockPoller(clockGuard, clusterClock, members.clients(), executor);
    // Appending takes Ratis' locks, and proposals also arrive on the event loop.
    batcher = new Batcher(entry -> CompletableFuture.completedFuture(entry).thenComposeAsync(group()::append, executor),
        () -> !closing && group().isReadyLeader(),
        () -> clockPoller.nextTimestamp(group().term()),
        (task, time) -> timer.schedule(() -> executor.execute(task), time.toNanos(), TimeUnit.NANOSECONDS), executor);
    retrier = new RequestRetrier(executor, timer, sweeper::schedule);
    proposals = new ProposalRouter(settings.self(), members.clients(), batcher, retrier, () -> group().leader(),
        () -> closing);
    stateMachine = new ReplicaStateMachine(replica, history, snapshotDirectory, settings,
        new StateMachineEvents(settings.directory(), this::group, members, waiters, batcher, snapshotInstaller,
            emptyStartCheck,
            this::selfCheck,
            () -> closing, executor));
    GroupAdapter groupAdapter = new GroupAdapter(this::group, stateMachine, members, clockPoller, batcher,
        snapshotInstaller,
        () -> closing);
    reads = new Reads(self, groupAdapter, () -> Math.max(group().commitIndex(), replica.appliedPosition().index()),
        members.clients(),
        waiters, retrier, executor, timer);
    snapshots = new SnapshotTaker(settings, replica, snapshotDirectory, waiters, groupAdapter,
        stateMachine::bytesSinceSnapshot,
        executor);
    files = new RaftFiles(settings, directory.log(), snapshotInstaller, snapshots, receivedFiles);
    SnapshotService snapshotService = new SnapshotService(snapshotDirectory, snapshots::takeSnapshotAfter);
    CommitDemand commitDemand = new CommitDemand(() -> group().commitIndex());
    PeerService peerService = new PeerService(history, executor, (caller, kind, request) -> switch (kind) {
      case PROPOSE, READ_INDEX -> commitDemand.track(caller, () -> rpcHandler().handle(kind, request));
      default -> rpcHandler().handle(kind, request);
    });
    RaftGroupId groupId = RaftGroupId.valueOf(settings.groupId());
    try {
      server = RaftServer.newBuilder().setServerId(self.id())
          .setGroup(RaftGroup.valueOf(groupId, initialVoters()))
          .setStateMachine(stateMachine).setProperties(RatisSettings.of(settings))
          .setParameters(
              commitDemand.addTo(Transport.parameters(settings, self, identity, isPeer, addresses,
                  emptyStartCheck::isStillAlone, history,
                  () -> group().term(), () -> stallMonitor().isRefusingRaftRequests(),
                  List.of(peerService.definition(),
                      ServerInterceptors.intercept(snapshotService.definition(), Grpc.requireSameHistory(history))))))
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
    NodeAnnouncements announcements = new NodeAnnouncements();
    MembershipChanges changes = new MembershipChanges(members.all(), self, group, this::collectReports, batcher::flush,
        executor);
    NodeReplacements replacements = new NodeReplacements(changes, () -> !history.current().hasData());
    historyExchange = new HistoryExchange(settings, history, members, knownMembers, group,
        name -> replacements.findWaitReason(name).isPresent(), executor);
    reports = new MemberReports(members, clockPoller, this::selfReport,
        name -> replacements.findWaitReason(name).or(() -> historyExchange.describeMismatch(name)), executor);
    transfer = new LeadershipTransfer(settings.self(), members, group, batcher, this::collectReports, candidates,
        executor);
    membershipRequests = new MembershipRequests(settings.self(), changes, members, announcements, clientFactory,
        candidate -> transfer.transferTo(candidate, TRANSFER_TIMEOUT), executor);
    joinAnnouncer = new JoinAnnouncer(settings, self, members, knownMembers, directory.log(), group);
    BooleanSupplier eligible = () -> candidates.canLead(reports.ownReport(settings.self()));
    StallFailover stallFailover = new StallFailover(self, members, group, eligible);
    stallMonitor = new StallMonitor(settings, directory.temporary(), group, replica, stallFailover,
        snapshotInstaller::isInProgress);
    deadLeaderDetector = new DeadLeaderDetector(self, members, group, eligible, executor, timer);
    selfCheck = new SelfCheck(settings, directory.log(), group,
        new ClockSkewTransfer(clockGuard, candidates, settings.self()),
        () -> collectReports(ClockGuard.MAX_ROUND_TRIP), candidate -> transfer.transferTo(candidate, TRANSFER_TIMEOUT),
        snapshots,
        snapshotInstaller, joinAnnouncer, () -> stallMonitor.stall().isPresent(), () -> closing);
    rpcHandler = new PeerRpcHandler(settings, this::selfReport, () -> selfReport(new byte[0]), directory.log(), batcher,
        reads, applicationRpc, group,
        members,
        announcements,
        membershipRequests, joinAnnouncer, emptyStartCheck, historyExchange, replacements, deadLeaderDetector,
        stallMonitor, stallFailover, () -> closing, executor);
  }

  /** The initial voters, until the log has a configuration. A replaced node has none and waits until it is added. */
  private List<RaftPeer> initialVoters() {
    return self.generation() > 0
        ? List.of()
        : settings.members().stream().map(
            member -> RaftPeer.newBuilder().setId(member.id()).setAddress(member.raftAddress()).build()).toList();
  }

  private PeerChannel connect(Member member, SslContext tls) {
    return new PeerChannel(addresses.target(member.id(), member.raftAddress()), tls,
        Grpc.addressed(settings.groupId(), settings.self(), member.id()), history::current);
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

  private SelfCheck selfCheck() {
    return selfCheck;
  }

  private StallMonitor stallMonitor() {
    return stallMonitor;
  }

  private PeerRpcHandler rpcHandler() {
    return rpcHandler;
  }

  void start() throws IOException {
    try {
      server.start();
    } catch (IOException | RuntimeException e) {
      closing = true;
      RatisServers.closeQuietly(server);
      stopOwnThreads();
      throw RatisServers.startFailure(settings, directory, e);
    }
    selfCheck.copyMetaFiles();
    members.onConfiguration(group.members());
    deadLeaderDetector.start();
    stallMonitor.start();
    timer.scheduleWithFixedDelay(() -> executor.execute(selfCheck::run), 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(this::checkReplay), 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(historyExchange::exchangeReports), 0, 1, TimeUnit.SECONDS);
    LOG.info("node {} of Raft group {} is listening on {}:{}", self, settings.groupId(), settings.bindHost(),
        settings.localMember().port());
  }

  private boolean expireRequests() {
    boolean hasWaiters = waiters.expire();
    boolean hasRequests = retrier.expire();
    return hasWaiters || hasRequests;
  }

  private void checkReplay() {
    if (closing || snapshotInstaller.isInProgress() || group.leader() == null) {
      replayProgress.reset();
    } else {
      // On a slow node, checks overlap. They must report the indexes in the order in which they read them.
      synchronized (replayProgress) {
        replayProgress.check(replica.appliedPosition().index(), group.highestCommitIndex());
      }
    }
  }

  private CompletableFuture<List<PeerReport>> collectReports(Duration timeout) {
    return reports.collect(timeout);
  }

  private SelfReport selfReport() {
    return selfReport(statusSupplier.get());
  }

  private SelfReport selfReport(byte[] status) {
    long clock = ClockGuard.toEpochNanos(settings.clock().instant());
    // Read the term last: it must be no older than the rest.
    Role role = group.role();
    return new SelfReport(self.generation(), group.term(), role, replica.appliedPosition().index(), clock, status);
  }

  /** See {@link RaftNode#fence}. */
  void fence(String reason) {
    try {
      MarkerFile.fence(settings).set(reason);
    } catch (IOException e) {
      // Whatever detected the fault will detect it again after the restart.
      LOG.error("cannot write the fence marker in {}", settings.directory(), e);
    }
    settings.halt().exit("node " + settings.self() + " is fenced: " + reason, new IllegalStateException(reason));
  }

  void close() {
    if (!closed.get() && !historyExchange.rejoinRequired().isDone() && group.isReadyLeader()
        && !members.clients().isEmpty()) {
      transfer.transferTo(null, TRANSFER_TIMEOUT).handle((_, error) -> {
        if (error != null) {
          LOG.info("shutting down without transferring leadership: {}", error.getMessage());
        }
        return null;
      }).join();
    }
    closeNow();
  }

  void closeNow() {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    closing = true;
    deadLeaderDetector.close();
    batcher.refuseQueued(Reason.CLOSED, "this node is shutting down");
    snapshotInstaller.cancelFetch();
    snapshots.close();
    stallMonitor.close();
    RatisServers.closeQuietly(server);
    selfCheck.copyMetaFiles();
    retrier.close();
    waiters.close();
    stopOwnThreads();
    // If Ratis was shutting down already, closing it returned immediately and it may still be applying entries.
    stateMachine.close();
    try {
      directory.close();
    } catch (IOException e) {
      LOG.warn("Raft directory {} could not be unlocked", settings.directory(), e);
    }
  }

  private void stopOwnThreads() {
    snapshots.close();
    members.close();
    addresses.close();
    timer.shutdownNow();
  }
}
