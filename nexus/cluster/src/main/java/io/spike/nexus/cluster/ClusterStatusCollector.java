package io.spike.nexus.cluster;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.ClusterNode;
import io.spike.api.ClusterProblem;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.HoldersResponse;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.Position;
import io.spike.api.SealState;
import io.spike.api.ShardStorage;
import io.spike.api.UpgradeStatus;
import io.spike.api.cluster.ProblemCode;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.StorageReport;
import io.spike.nexus.log.Await;
import io.spike.nexus.task.BoundedRead;
import io.spike.raft.RaftNode;
import io.spike.raft.model.HistoryStatus;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.store.cluster.Cluster;
import io.spike.store.log.LogStore;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the current status of all nodes and Keepers (the servers that each hold one shard of the root key). Works
 * without a leader and while sealed.
 */
public final class ClusterStatusCollector {

  private static final Duration PEER_TIMEOUT = Duration.ofMillis(1500);

  private final NodeState node;
  private final RaftNode raft;
  private final KeeperClient keepers;
  private final Function<String, Optional<String>> divergenceOfNode;
  private final Supplier<Optional<String>> backupStatus;
  private final Supplier<Optional<ContinuousBackupStatus>> continuousBackup;
  private final Supplier<Optional<HoldersResponse>> holders;
  private final LogStore log;
  private final Function<List<PeerReport>, UpgradeStatus> upgradeStatus;
  private final Set<ProblemCode> acceptedProblems;
  private final BoundedRead<StoredStatus> storeRead = new BoundedRead<>(
      new StoredStatus(null, Optional.empty(), null, null, null, false));

  /** The fields whose computation can read from the disk. */
  private record StoredStatus(@Nullable String growth, Optional<HistoryOrigin> origin, @Nullable UpgradeStatus upgrade,
      @Nullable ContinuousBackupStatus continuousBackup, @Nullable HoldersResponse holders, boolean lacksAuditLimit) {}

  /** @param backupStatus the backup status as a clause; empty if no backups are scheduled */
  public ClusterStatusCollector(NodeState node, RaftNode raft, KeeperClient keepers,
      Function<String, Optional<String>> divergenceOfNode,
      Supplier<Optional<String>> backupStatus, LogStore log, Function<List<PeerReport>, UpgradeStatus> upgradeStatus,
      Supplier<Optional<ContinuousBackupStatus>> continuousBackup, Supplier<Optional<HoldersResponse>> holders,
      Set<ProblemCode> acceptedProblems) {
    this.holders = holders;
    this.acceptedProblems = acceptedProblems;
    this.continuousBackup = continuousBackup;
    this.upgradeStatus = upgradeStatus;
    this.backupStatus = backupStatus;
    this.log = log;
    this.node = node;
    this.raft = raft;
    this.keepers = keepers;
    this.divergenceOfNode = divergenceOfNode;
  }

  public ClusterAnswer collect() throws Exception {
    List<PeerReport> peers = Await.on(raft.collectPeerReports(PEER_TIMEOUT),
        Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT));
    // Before initialization no node watches the Keepers.
    return isInitialized()
        ? describe(peers, List.of(),
            keepers.refreshStorage(findKeeperWatcher(peers, findLeader(peers)).keeperStorage(), PEER_TIMEOUT))
        : describe(peers, keepers.fetchStates(), List.of());
  }

  /** The problems according to these reports. Contacts no other server. */
  public List<ClusterProblem> findProblems(List<PeerReport> peers) {
    return peers.isEmpty()
        ? List.of(ProblemCode.STATUS_INCOMPLETE.toProblem(List.of(), false))
        : Objects.requireNonNull(
            describe(peers, List.of(), findKeeperWatcher(peers, findLeader(peers)).keeperStorage()).problems());
  }

  private boolean isInitialized() {
    return node.logState().cluster() != null || raft.historyStatus().initialized();
  }

  private static long highestTerm(List<PeerReport> peers) {
    return peers.stream().filter(PeerReport::reachable).mapToLong(PeerReport::term).max().orElse(0);
  }

  private static Optional<PeerReport> findLeader(List<PeerReport> peers) {
    return peers.stream()
        .filter(peer -> peer.reachable() && peer.role() == Role.LEADER && peer.term() == highestTerm(peers))
        .findFirst();
  }

  private ClusterAnswer describe(List<PeerReport> peers, List<KeeperState> keepersBeforeInitialization,
      List<StorageReport> watchedStorage) {
    Optional<String> leader = node.leaderName();
    Optional<PeerReport> leaderReport = findLeader(peers);
    long[] clocks = peers.stream().filter(PeerReport::reachable).mapToLong(ClusterStatusCollector::peerClockNanos)
        .sorted().toArray();
    long median = clocks.length == 0 ? 0 : clocks[(clocks.length - 1) / 2];
    Cluster cluster = node.logState().cluster();
    HistoryStatus history = raft.historyStatus();
    boolean initialized = isInitialized();
    NodeStatus watcher = findKeeperWatcher(peers, leaderReport);
    List<KeeperState> keeperStates = initialized ? watcher.keeperStates() : keepersBeforeInitialization;
    List<StorageReport> keeperStorage = initialized
        ? watchedStorage
        : IntStream.rangeClosed(1, keepers.size()).mapToObj(keepers::storage).toList();
    String advice = BootstrapAdvice.of(initialized, history, keeperStates, keepers.names());
    List<ClusterNode> nodes = peers.stream().map(peer -> describeNode(peer, leaderReport, median, advice)).toList();
    Optional<StoredStatus> fresh = storeRead
        .read(() -> new StoredStatus(describeGrowth(peers).orElse(null), readOrigin(),
            cluster == null ? null : upgradeStatus.apply(peers), continuousBackup.get().orElse(null),
            holders.get().orElse(null), cluster != null && lacksAuditLimit()));
    StoredStatus stored = fresh.orElseGet(storeRead::last);
    Optional<HistoryOrigin> origin = stored.origin;
    ClusterAnswer status = new ClusterAnswer(cluster == null ? "" : HexFormat.of().formatHex(cluster.clusterId()),
        initialized,
        nodes, keepers(keeperStates, keeperStorage), Health.position(node.logState()),
        leaderReport.map(PeerReport::id).or(() -> leader).orElse(null), highestTerm(peers),
        RootKeyReport.status(cluster, stored.holders),
        backupStatus.get().orElse(null), stored.growth, origin.map(HistoryOrigin::id).orElse(null),
        origin.filter(HistoryOrigin::isRehearsal).isPresent(), stored.upgrade,
        // An outdated value would report recent changes as safe.
        fresh.map(StoredStatus::continuousBackup).orElse(null),
        cluster == null || !cluster.isFrozen() ? null : new Position(cluster.clusterEpoch(), cluster.frozenSequence()));
    ProblemList problems = check(status, peers, cluster);
    if (stored.lacksAuditLimit) {
      problems.add(ProblemCode.NO_AUDIT_LIMIT);
    }
    if (fresh.isEmpty()) {
      problems.add(ProblemCode.STATUS_INCOMPLETE, node.name(), "its store did not respond in time");
    }
    return status.withProblems(problems.toList(acceptedProblems));
  }

  private ProblemList check(ClusterAnswer status, List<PeerReport> peers, @Nullable Cluster cluster) {
    ProblemList found = new ProblemList();
    Map<String, List<NodeProblem>> reported = new TreeMap<>();
    for (PeerReport peer : peers) {
      reported.put(peer.id(), NodeStatus.decode(peer.status()).problemList());
      divergenceOfNode.apply(peer.id()).ifPresent(text -> found.add(ProblemCode.REPLICAS_DIFFER, peer.id(), text));
    }
    ClusterProblems rules = new ClusterProblems(status, reported, found);
    rules.checkNodes();
    if (cluster != null) {
      rules.checkKeepers(cluster.shares(), cluster.threshold());
      rules.checkSetup(cluster.hasRecoveryShards());
    } else if (status.initialized()) {
      found.add(ProblemCode.STATUS_INCOMPLETE, node.name(), "the responding node has no data yet");
    }
    return found;
  }

  private record HistoryOrigin(String id, boolean isRehearsal) {}

  private Optional<HistoryOrigin> readOrigin() {
    try {
      return log.shortHistoryId().map(id -> new HistoryOrigin(id, log.origin().isRehearsal()));
    } catch (IllegalStateException _) {
      // The files are being replaced by those of another node.
      return Optional.empty();
    }
  }

  private boolean lacksAuditLimit() {
    try {
      return !log.storage().isLimitChosen();
    } catch (IllegalStateException _) {
      // The files are being replaced by those of another node.
      return false;
    }
  }

  private Optional<String> describeGrowth(List<PeerReport> peers) {
    Map<String, NodeStatus> status = new TreeMap<>();
    peers.stream().filter(PeerReport::reachable)
        .forEach(peer -> status.put(peer.id(), NodeStatus.decode(peer.status())));
    return StoreGrowth.of(log, Instant.now()).map(growth -> growth.describe() + describeFirstFullDisk(status));
  }

  /** Repeats the earliest of the nodes' own forecasts, so that it cannot contradict that node's warning. */
  static String describeFirstFullDisk(Map<String, NodeStatus> nodes) {
    return nodes.entrySet().stream().filter(node -> node.getValue().secondsUntilDiskFull() >= 0)
        .min(Comparator.comparingLong(node -> node.getValue().secondsUntilDiskFull()))
        .map(node -> "; the disk of " + node.getKey() + " "
            + DiskForecast.describeTimeUntilFull(Duration.ofSeconds(node.getValue().secondsUntilDiskFull())))
        .orElse("");
  }

  private ClusterNode describeNode(PeerReport peer, Optional<PeerReport> leaderReport, long medianClock,
      String advice) {
    NodeStatus status = peer.reachable() ? NodeStatus.decode(peer.status()) : NodeStatus.UNKNOWN;
    String address = status.clientAddress().isEmpty()
        ? node.address(peer.id()).map(URI::toString).orElse("")
        : status.clientAddress();
    if (!peer.reachable()) {
      return new ClusterNode(peer.id(), address, NodeRole.UNREACHABLE, 0, 0, -1, status.sealState(), "", null,
          unreachableReason(peer));
    }
    long lag = leaderReport.map(l -> Math.max(0, l.appliedIndex() - peer.appliedIndex())).orElse(-1L);
    return new ClusterNode(peer.id(), address, NodeState.role(peer.role()), peer.term(),
        Math.max(0, peer.appliedIndex()),
        lag, status.sealState(), status.version(), TimeUnit.NANOSECONDS.toMillis(peerClockNanos(peer) - medianClock),
        reason(peer, status.sealState() == SealState.UNINITIALIZED ? advice : status.problems()),
        status.backups().beforeInitialization().orElse(null));
  }

  private String unreachableReason(PeerReport peer) {
    String text = peer.waitReason().isEmpty() ? "no response" : peer.waitReason();
    return divergenceOfNode.apply(peer.id()).map(found -> text + "; " + found).orElse(text);
  }

  private @Nullable String reason(PeerReport peer, String reported) {
    String all = Stream.of(Optional.of(reported).filter(text -> !text.isEmpty()), divergenceOfNode.apply(peer.id()))
        .flatMap(Optional::stream).collect(Collectors.joining("; "));
    return all.isEmpty() ? null : all;
  }

  /** The peer's clock at the time of the query; all peers are queried at once. */
  private static long peerClockNanos(PeerReport peer) {
    return peer.clockNanos() - peer.roundTripNanos() / 2;
  }

  /** Prefers the leader's view of the Keepers, and falls back to a sealed node that is querying them. */
  private static NodeStatus findKeeperWatcher(List<PeerReport> peers, Optional<PeerReport> leaderReport) {
    return Stream.concat(leaderReport.stream(), peers.stream().filter(PeerReport::reachable))
        .map(peer -> NodeStatus.decode(peer.status())).filter(status -> !status.keeperStates().isEmpty()).findFirst()
        .orElse(NodeStatus.UNKNOWN);
  }

  private List<ClusterKeeper> keepers(List<KeeperState> states, List<StorageReport> storages) {
    List<ClusterKeeper> all = new ArrayList<>();
    List<String> names = keepers.names();
    for (int i = 0; i < keepers.size(); i++) {
      KeeperState state = i < states.size() ? states.get(i) : KeeperState.UNKNOWN;
      StorageReport storage = i < storages.size() ? storages.get(i) : StorageReport.UNKNOWN;
      all.add(new ClusterKeeper(names.get(i), keepers.address(i + 1).toString(), state,
          storage.state() == ShardStorage.UNKNOWN ? null : storage.state(),
          storage.problem().isEmpty() ? null : storage.problem()));
    }
    return all;
  }
}
