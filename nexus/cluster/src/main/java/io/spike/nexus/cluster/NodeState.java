package io.spike.nexus.cluster;

import io.spike.api.ErrorCause;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.Reason;
import io.spike.api.SealState;
import io.spike.api.cluster.ProblemCode;
import io.spike.keeper.KeeperReport;
import io.spike.nexus.call.Failure;
import io.spike.nexus.config.ClusterMember;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.log.Clocks;
import io.spike.raft.RaftNode;
import io.spike.raft.model.HistoryStatus;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This node's status, read from memory without blocking. Thread-safe.
 *
 * <p>Created before the components it describes, and reports them as unknown until they start.
 */
public final class NodeState {

  private final ClusterMember self;
  private final Map<String, URI> configuredAddresses;
  private final EventStore store;
  private final InstantSource clock;
  private final Settings settings;
  private final Supplier<Optional<String>> identityProblem;
  private final CompletableFuture<Replication> startedReplication;
  private final CompletableFuture<Components> startedComponents;

  /**
   * The fixed part of the status.
   *
   * @param zone this node's zone; empty for none
   */
  public record Settings(String version, String zone, int maxFeatureLevel, boolean upgradeHold) {}

  /** The components that start with Raft. */
  public record Replication(RaftNode raft, PeerStatusCache peers, DiskReserveTask diskReserve) {}

  /**
   * The components that start after Raft.
   *
   * @param raft the Raft status; empty while the node starts
   * @param sealedReason why the node is still sealed
   * @param restoreProgress the progress of a restore that this node leads
   * @param pendingErasureReason why the node must not serve although it is unsealed
   * @param warnings warnings for a serving node, such as diverged nodes or a faulty Keeper
   * @param journalBacklog audit records of reads that are on this node's disk but not yet in the replicated log
   * @param droppedAuditLines the number of requests that the audit stream has dropped
   * @param freeDiskBytes usable disk space in bytes; -1 if unknown
   * @param clockOffsets each voter's clock offset from the median, by name; empty except on the leader
   * @param voterCount the number of voters in the Raft configuration; 0 if unknown
   * @param checks problems that, unlike warnings, do not affect the choice of a leader
   * @param floorObstacle what an operator must do before the feature level can reach the floor
   */
  public record Components(Supplier<Optional<RaftStatus>> raft, Supplier<Optional<String>> sealedReason,
      Supplier<Optional<String>> restoreProgress, Supplier<Optional<String>> pendingErasureReason,
      Supplier<List<NodeProblem>> warnings,
      Supplier<Optional<List<KeeperReport>>> keepers, Supplier<Journal.Backlog> journalBacklog,
      LongSupplier droppedAuditLines, LongSupplier freeDiskBytes, Supplier<Map<String, Duration>> clockOffsets,
      IntSupplier voterCount, LongSupplier secondsUntilFull, NodeProgress progress,
      Supplier<List<NodeProblem>> checks, Supplier<BackupReport> backups, Supplier<Optional<String>> floorObstacle) {

    private static final Components STARTING = new Components(Optional::empty, Optional::empty, Optional::empty,
        Optional::empty, List::of, Optional::empty, () -> Journal.Backlog.NONE, () -> 0, () -> -1, Map::of, () -> 0,
        () -> -1, NodeProgress.UNWATCHED, () -> List.of(NodeProblem.unknown("the node is starting")),
        () -> BackupReport.NONE, Optional::empty);
  }

  /** The state of a store that runs without Raft or any other component. */
  public static NodeState standalone(ClusterMember self, EventStore store) {
    return new NodeState(self, List.of(self), store, InstantSource.system(),
        new Settings("", "", FeatureLevel.NEWEST, false), Optional::empty, new CompletableFuture<>(),
        new CompletableFuture<>());
  }

  /**
   * Creates the state of node {@code self}.
   *
   * @param members the configured members, whose addresses are used until each reports its own
   * @param identityProblem why this node's SVID is unusable, if it is
   */
  public NodeState(ClusterMember self, List<ClusterMember> members, EventStore store, InstantSource clock,
      Settings settings, Supplier<Optional<String>> identityProblem, CompletableFuture<Replication> startedReplication,
      CompletableFuture<Components> startedComponents) {
    this.self = self;
    this.clock = clock;
    this.configuredAddresses = members.stream().collect(Collectors.toMap(ClusterMember::name, ClusterMember::address));
    this.store = store;
    this.settings = settings;
    this.identityProblem = identityProblem;
    this.startedReplication = startedReplication;
    this.startedComponents = startedComponents;
  }

  private Components components() {
    return startedComponents.getNow(Components.STARTING);
  }

  private Optional<Replication> replication() {
    return startedReplication.isDone() ? Optional.of(startedReplication.resultNow()) : Optional.empty();
  }

  private Optional<DiskReserveTask> diskReserve() {
    return replication().map(Replication::diskReserve);
  }

  private Optional<HistoryStatus> history() {
    return replication().map(started -> started.raft.historyStatus());
  }

  private Optional<String> historyConflict() {
    return replication().flatMap(started -> started.raft.findHistoryConflict());
  }

  /** Why requests that need this node's disk are refused; empty unless it hangs and other nodes can serve. */
  public Optional<Failure> stallFailure() {
    return components().progress.refusalReason().map(why -> Failure.notReady(Reason.LAGGING, why));
  }

  /** Why requests that need disk space are refused. The node is then not ready, but serves the other requests. */
  public Optional<Failure> diskFullFailure() {
    return diskReserve().flatMap(DiskReserveTask::failure);
  }

  /** Why an unsealed node serves only what an upgrade needs; empty once the feature level has reached the floor. */
  public Optional<Failure> belowFloorFailure() {
    Reason reason = components().floorObstacle.get().isPresent() ? Reason.UPGRADE_PENDING : Reason.LAGGING;
    return belowFloorReason().map(why -> Failure.notReady(reason, why));
  }

  private Optional<String> belowFloorReason() {
    return store.log().isBelowFloor()
        ? Optional.of("the data is from an earlier release, and is served once its feature level has risen to "
            + store.log().floorLevel() + ": " + components().floorObstacle.get()
                .orElse("retry, and run 'spike operator upgrade status' if this persists"))
        : Optional.empty();
  }

  /** The disk space that a quorum has. */
  public DiskSpace quorumDiskSpace() {
    return diskReserve().map(DiskReserveTask::quorumSpace).orElse(DiskSpace.AMPLE);
  }

  /** The client addresses of all members, comma-separated; empty while unknown. */
  public String memberAddresses() {
    return replication().map(started -> started.peers.addresses()).orElse("");
  }

  public String name() {
    return self.name();
  }

  public String version() {
    return settings.version;
  }

  public LogState logState() {
    return store.state();
  }

  public int skippedEntries() {
    return store.sealManager().skippedEntries();
  }

  /** The Raft status; empty while the node starts. */
  public Optional<RaftStatus> raft() {
    return components().raft.get();
  }

  /** Each voter's clock offset from the median, by name; empty except on the leader. */
  public Map<String, Duration> clockOffsets() {
    return components().clockOffsets.get();
  }

  /** The number of voters in the Raft configuration; 0 if unknown. */
  public int voterCount() {
    return components().voterCount.getAsInt();
  }

  /** The leader's name, as far as this node knows. */
  public Optional<String> leaderName() {
    return raft().map(RaftStatus::leader);
  }

  public Optional<URI> leader() {
    return leaderName().flatMap(this::address);
  }

  public Optional<URI> address(String name) {
    return replication().flatMap(started -> started.peers.address(name))
        .or(() -> Optional.ofNullable(configuredAddresses.get(name)));
  }

  public NodeRole role() {
    return raft().map(status -> role(status.role())).orElse(NodeRole.UNKNOWN);
  }

  public static NodeRole role(Role role) {
    return switch (role) {
      case LEADER -> NodeRole.LEADER;
      case FOLLOWER -> NodeRole.FOLLOWER;
      case CANDIDATE -> NodeRole.CANDIDATE;
      case LISTENER, CLOSED -> NodeRole.UNKNOWN;
    };
  }

  public SealState sealState() {
    Cluster cluster = store.state().cluster();
    if (cluster == null) {
      // After a crash or a join, the store is empty until a leader says which entries are committed.
      return history().filter(HistoryStatus::initialized).isPresent() ? SealState.SEALED : SealState.UNINITIALIZED;
    }
    if (!cluster.shardsDistributed()) {
      return SealState.INITIALIZING;
    }
    return cluster.sealed()
        ? SealState.SEALED_BY_OPERATOR
        : store.sealManager().isUnsealed() ? SealState.UNSEALED : SealState.SEALED;
  }

  /** Why it cannot serve data now; empty when it can. */
  public Optional<Failure> notReadyFailure() {
    return switch (sealState()) {
      case UNSEALED -> obstacle().map(why -> Failure.notReady(Reason.LAGGING, why));
      case UNINITIALIZED, INITIALIZING -> Optional.of(Failure.notReady(Reason.UNINITIALIZED, notServingReason()));
      case SEALED, UNKNOWN -> Optional.of(Failure.notReady(Reason.SEALED, notServingReason()));
      case SEALED_BY_OPERATOR ->
        Optional.of(Failure.notReady(Reason.SEALED, notServingReason()).because(ErrorCause.SEALED_BY_OPERATOR));
    };
  }

  /** Why the node is not serving, as a clause; empty if it is. */
  public String notServingReason() {
    String reason = describeObstacle();
    // A stalled node is behind, but not catching up.
    return reason.isEmpty() || components().progress.warning().isPresent()
        ? reason
        : replication().flatMap(started -> started.raft.catchUpProgress()).map(progress -> progress + "; " + reason)
            .orElse(reason);
  }

  private String describeObstacle() {
    Optional<String> problem = identityProblem.get().or(this::historyConflict).or(components().progress::refusalReason);
    if (problem.isPresent()) {
      return problem.get();
    }
    return switch (sealState()) {
      case UNSEALED -> leaderName().isEmpty()
          ? "no leader is known"
          : components().pendingErasureReason.get().or(components().progress::unreadyReason)
              .or(this::belowFloorReason).orElse("");
      case UNINITIALIZED -> Failure.NOT_INITIALIZED;
      case INITIALIZING -> "not all Keepers have received their shard yet";
      case SEALED_BY_OPERATOR -> "sealed by an operator; run 'spike operator unseal' or 'spike operator shards submit'"
          + components().restoreProgress.get().map(how -> "; " + how).orElse("");
      case SEALED, UNKNOWN -> store.state().cluster() == null
          ? "waiting for a leader to bring this node's store up to date; if this persists, run 'spike status'"
          : components().restoreProgress.get().or(components().sealedReason)
              .orElse("collecting root key shards from the Keepers");
    };
  }

  /** Why an unsealed node must not serve. */
  private Optional<String> obstacle() {
    return historyConflict().or(components().progress::refusalReason).or(components().pendingErasureReason);
  }

  /** Like {@link #notServingReason()}, plus warnings that apply while serving. */
  private List<NodeProblem> reasonAndWarnings() {
    Optional<String> pausedClock = role() == NodeRole.LEADER
        ? Clocks.stalledLogTimeWarning(store.state().logTime(), Clocks.nanos(clock))
        : Optional.empty();
    List<NodeProblem> found = new ArrayList<>();
    NodeProblem.of(ProblemCode.NODE_NOT_SERVING, Optional.of(notServingReason())).ifPresent(found::add);
    NodeProblem.of(ProblemCode.STORAGE_STALLED, components().progress.warning()).ifPresent(found::add);
    NodeProblem.of(ProblemCode.HISTORY_CONFLICT, history().map(HistoryStatus::problem)).ifPresent(found::add);
    NodeProblem.of(diskFullFailure().isPresent() ? ProblemCode.DISK_FULL : ProblemCode.WRITES_REFUSED,
        diskReserve().flatMap(DiskReserveTask::warning)).ifPresent(found::add);
    found.addAll(components().warnings.get());
    NodeProblem.of(ProblemCode.CLOCK_BEHIND, pausedClock).ifPresent(found::add);
    return found;
  }

  /**
   * The known state of the Keepers (the servers that each hold one root key shard), index 1 first; empty before the
   * first query.
   */
  public List<KeeperReport> keepers() {
    return components().keepers.get().orElse(List.of());
  }

  public Journal.Backlog journalBacklog() {
    return components().journalBacklog.get();
  }

  /** How many requests the audit stream has dropped since this node started. */
  public long droppedAuditLines() {
    return components().droppedAuditLines.getAsLong();
  }

  public NodeStatus status() {
    List<KeeperReport> reports = keepers();
    List<KeeperState> keepers = reports.stream().map(KeeperReport::state).toList();
    List<NodeProblem> warnings = reasonAndWarnings();
    String summary = warnings.stream().map(NodeProblem::detail).distinct().collect(Collectors.joining("; "));
    return new NodeStatus(sealState(), self.address().toString(), settings.version, summary, keepers,
        store.sealManager().isUnsealed(),
        settings.maxFeatureLevel, settings.zone, components().freeDiskBytes.getAsLong(),
        components().secondsUntilFull.getAsLong(),
        diskReserve().map(DiskReserveTask::nodeSpace).orElse(DiskSpace.AMPLE),
        reports.stream().map(KeeperReport::storage).toList(), settings.upgradeHold,
        Stream.concat(warnings.stream(), components().checks.get().stream()).toList(), components().backups.get());
  }

  public boolean isServing() {
    return sealState() == SealState.UNSEALED && leaderName().isPresent() && obstacle().isEmpty()
        && identityProblem.get().isEmpty() && components().progress.unreadyReason().isEmpty()
        && diskFullFailure().isEmpty() && !store.log().isBelowFloor();
  }

  public Instant now() {
    return clock.instant();
  }
}
