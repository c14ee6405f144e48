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
import io.spike.raft.model.Member;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Role;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException.Reason;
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
import io.spike.raft.peer.PeerService;
import io.spike.raft.peer.SelfReport;
import io.spike.raft.peer.Transport;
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
import io.spike.raft.write.Batcher;
import io.spike.raft.write.Proposals;
import io.spike.raft.write.Submitter;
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
  private static final Duration TRANSFER_ON_CLOSE = Duration.ofSeconds(3);

  final RaftSettings settings;
  final Replica replica;
  final Members members;
  final ClockGuard clocks;
  final ClockRounds clockRounds;
  final Batcher batcher;
  final ReplicaStateMachine machine;
  final Reads reads;
  final Submitter submitter;
  final Proposals proposals;
  final ApplicationRpc applicationRpc;
  final SnapshotInstall install;
  final RaftFiles files;
  final RaftServer server;
  final RatisGroup group;
  final HistoryExchange histories;
  final MemberReports reports;
  final MembershipRequests membershipRequests;
  final LeadershipTransfer transfer;
  final LeaderWatch leaderWatch;

  private final Supplier<byte[]> status;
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
  NodeComponents(RaftSettings settings, Replica replica, SvidSource identity, Predicate<SpiffeId> peers,
      Supplier<byte[]> status, TransferCandidates candidates, NodeDirectory directory,
      SnapshotDirectory snapshotDirectory)
      throws IOException {
    this.settings = settings;
    this.replica = replica;
    this.status = status;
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
    EmptyStartCheck emptyStart = new EmptyStartCheck(settings, self, known, () -> group().voters(), connection,
        this::fence,
        executor);
    applicationRpc = new ApplicationRpc(settings.self(), members.clients(), executor);
    waiters = new AppliedWaiters(replica, executor);
    install = new SnapshotInstall(new SnapshotFetcher(snapshotDirectory, directory.temporary(),
        settings.snapshotBytesPerSecond(), inheritance, peer -> connect(member(peer), tls)), replica, waiters);
    clocks = new ClockGuard(self.toString(), settings.clock(), System::nanoTime, () -> group().voters());
    clockRounds = new ClockRounds(clocks, members.clients(), executor);
    batcher = new Batcher(entry -> group().append(entry), () -> !closing && group().leads(),
        () -> clockRounds.stamp(group().term()),
        (task, time) -> timer.schedule(() -> executor.execute(task), time.toNanos(), TimeUnit.NANOSECONDS), executor);
    submitter = new Submitter(executor, timer);
    proposals = new Proposals(settings.self(), members.clients(), batcher, submitter, () -> group().leader(),
        () -> closing);
    machine = new ReplicaStateMachine(replica, history, snapshotDirectory, settings,
        new MachineEvents(settings.directory(), this::group, members, waiters, batcher, install, emptyStart,
            this::selfCheck,
            () -> closing, executor));
    GroupParticipation participation = new GroupParticipation(this::group, machine, members, clockRounds, batcher,
        install,
        () -> closing);
    reads = new Reads(self, participation, () -> Math.max(group().committed(), replica.applied().index()),
        members.clients(),
        waiters, submitter, executor, timer);
    snapshots = new SnapshotTaker(settings, replica, snapshotDirectory, waiters, participation,
        machine::bytesSinceSnapshot,
        executor);
    files = new RaftFiles(settings, directory.log(), install, snapshots, inheritance);
    SnapshotService snapshotService = new SnapshotService(snapshotDirectory, snapshots::coverMoreThan);
    RaftGroupId groupId = RaftGroupId.valueOf(settings.groupId());
    try {
      server = RaftServer.newBuilder().setServerId(self.id())
          .setGroup(RaftGroup.valueOf(groupId, firstVoters()))
          .setStateMachine(machine).setProperties(RatisSettings.of(settings))
          .setParameters(
              Transport.parameters(settings, self, identity, peers, addresses, emptyStart::isStillAlone, history,
                  () -> group().term(),
                  List.of(new PeerService(history, (kind, request) -> rpcHandler().handle(kind, request)).definition(),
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
    reports = new MemberReports(members, clockRounds, this::selfReport,
        name -> replacements.waiting(name).or(() -> histories.describe(name)), executor);
    transfer = new LeadershipTransfer(settings.self(), members, group, batcher, this::peers, candidates, executor);
    membershipRequests = new MembershipRequests(settings.self(), changes, members, newcomers, connection,
        candidate -> transfer.to(candidate, TRANSFER_ON_CLOSE), executor);
    Joining joining = new Joining(settings, self, members, known, directory.log(), group);
    leaderWatch = new LeaderWatch(self, members, group, () -> candidates.mayLead(reports.own(settings.self())),
        executor, timer);
    selfCheck = new SelfCheck(settings, directory.log(), group,
        new ClockSkewTransfer(clocks, candidates, settings.self()),
        () -> peers(ClockGuard.MAX_ROUND_TRIP), candidate -> transfer.to(candidate, TRANSFER_ON_CLOSE), snapshots,
        install, joining, () -> closing);
    rpcHandler = new PeerRpcHandler(settings, this::selfReport, directory.log(), batcher, reads, applicationRpc, group,
        members,
        newcomers,
        membershipRequests, joining, emptyStart, histories, replacements, leaderWatch, () -> closing, executor);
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

  private SelfCheck selfCheck() {
    return selfCheck;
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
    leaderWatch.start();
    timer.scheduleWithFixedDelay(waiters::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(submitter::expire, 20, 20, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(selfCheck::run), 1, 1, TimeUnit.SECONDS);
    timer.scheduleWithFixedDelay(() -> executor.execute(histories::run), 0, 1, TimeUnit.SECONDS);
    LOG.info("node {} of Raft group {} is listening on {}:{}", self, settings.groupId(), settings.bindHost(),
        settings.me().port());
  }

  private CompletableFuture<List<PeerReport>> peers(Duration timeout) {
    return reports.collect(timeout);
  }

  private SelfReport selfReport() {
    long clock = ClockGuard.nanos(settings.clock().instant());
    // Read the term last: it must be no older than the rest.
    Role role = group.role();
    return new SelfReport(self.generation(), group.term(), role, replica.applied().index(), clock, status.get());
  }

  void fence(String reason) {
    try {
      Marker.fence(settings).set(reason);
    } catch (IOException e) {
      // Whatever detected the fault will detect it again after the restart.
      LOG.error("cannot write the fence marker in {}", settings.directory(), e);
    }
    settings.halt().end("node " + settings.self() + " is fenced: " + reason, new IllegalStateException(reason));
  }

  void close() {
    if (!closed.get() && !histories.gaveWay().isDone() && group.leads() && !members.clients().isEmpty()) {
      transfer.to(null, TRANSFER_ON_CLOSE).handle((_, error) -> {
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
    leaderWatch.close();
    batcher.refuseQueued(Reason.CLOSED, "this node is shutting down");
    install.interrupt();
    snapshots.close();
    RatisServers.closeQuietly(server);
    selfCheck.copyMetaFiles();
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

  private void stopOwnThreads() {
    snapshots.close();
    members.close();
    addresses.close();
    timer.shutdownNow();
  }
}
