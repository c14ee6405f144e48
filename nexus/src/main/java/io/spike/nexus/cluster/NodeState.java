package io.spike.nexus.cluster;

import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.Reason;
import io.spike.api.SealState;
import io.spike.keeper.KeeperReport;
import io.spike.nexus.call.Failure;
import io.spike.nexus.config.ClusterMember;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.log.Clocks;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What this node knows about itself, from memory alone: nothing here blocks. Thread-safe.
 *
 * <p>Made before its parts run; before they do it says that it knows nothing of them.
 */
public final class NodeState {

  private final ClusterMember self;
  private final Map<String, URI> settled;
  private final EventStore store;
  private final InstantSource clock;
  private final String version;
  private final String zone;
  private volatile LongSupplier secondsUntilFull = () -> -1;
  private volatile Function<String, Optional<URI>> told = _ -> Optional.empty();
  private volatile Supplier<String> members = () -> "";
  private volatile Parts parts = new Parts(Optional::empty, Optional::empty, Optional::empty,
      Optional::empty, Optional::empty, Optional::empty, () -> Journal.Backlog.NONE, () -> 0, () -> -1,
      Map::of);

  /**
   * What starts after the store.
   *
   * @param raft its status; empty before it runs
   * @param obstacle why the node is still sealed
   * @param restoring how far a restore is that this node leads
   * @param unerased why the node must not serve although it is unsealed
   * @param dispute what an operator must know although the node serves: that nodes differ, which Keeper is wrong
   * @param keepers what it knows of the Keepers
   * @param unrecorded answers that are not in the log yet
   * @param untold requests that the audit stream leaves out
   * @param free bytes that the node may still write to its disk, -1 where it does not know
   * @param clocks how far the voters' clocks are ahead of the middle one, by name; empty on all but the leader
   */
  public record Parts(Supplier<Optional<RaftStatus>> raft, Supplier<Optional<String>> obstacle,
      Supplier<Optional<String>> restoring, Supplier<Optional<String>> unerased, Supplier<Optional<String>> dispute,
      Supplier<Optional<List<KeeperReport>>> keepers, Supplier<Journal.Backlog> unrecorded,
      LongSupplier untold, LongSupplier free, Supplier<Map<String, Duration>> clocks) {}

  /**
   * Of the node {@code self}.
   *
   * @param members as the settings have them: where a node is until it tells that itself
   * @param zone where it stands; empty for none
   */
  public NodeState(ClusterMember self, List<ClusterMember> members, EventStore store, InstantSource clock,
      String version, String zone) {
    this.self = self;
    this.clock = clock;
    this.settled = members.stream().collect(Collectors.toMap(ClusterMember::name, ClusterMember::address));
    this.store = store;
    this.version = version;
    this.zone = zone;
  }

  /** Tells it about the parts that run now. */
  public void attach(Parts running) {
    parts = running;
  }

  /** Reports this disk's forecast to peers from now on. */
  public void forecastBy(DiskTask disk) {
    secondsUntilFull = disk::secondsUntilFull;
  }

  /** Asks {@code neighbours} from now on where clients reach nodes. */
  public void locate(PeerStatusCache neighbours) {
    told = neighbours::address;
    members = neighbours::addresses;
  }

  /** Where clients reach all members, joined by commas; empty while that is not known. */
  public String members() {
    return members.get();
  }

  /** Its name. */
  public String name() {
    return self.name();
  }

  /** The software's version. */
  public String version() {
    return version;
  }

  /** The newest view. */
  public LogState state() {
    return store.state();
  }

  /** As {@link EventStore#leftOut}. */
  public int leftOut() {
    return store.leftOut();
  }

  /** The Raft status; empty before Raft runs. */
  public Optional<RaftStatus> raft() {
    return parts.raft.get();
  }

  /** How far the voters' clocks are ahead of the middle one, by name; empty on all but the leader. */
  public Map<String, Duration> clocks() {
    return parts.clocks.get();
  }

  /** The leader's name, as far as this node knows. */
  public Optional<String> leaderName() {
    return raft().map(RaftStatus::leader);
  }

  /** Where the leader is, if one is known. */
  public Optional<URI> leader() {
    return leaderName().flatMap(this::address);
  }

  /** Where clients reach the node of this name. */
  public Optional<URI> address(String name) {
    return told.apply(name).or(() -> Optional.ofNullable(settled.get(name)));
  }

  /** In the words of the interface. */
  public NodeRole role() {
    return raft().map(status -> role(status.role())).orElse(NodeRole.UNKNOWN);
  }

  /** In the words of the interface. */
  public static NodeRole role(Role role) {
    return switch (role) {
      case LEADER -> NodeRole.LEADER;
      case FOLLOWER -> NodeRole.FOLLOWER;
      case CANDIDATE -> NodeRole.CANDIDATE;
      case LISTENER, CLOSED -> NodeRole.UNKNOWN;
    };
  }

  /** Whether it can read. */
  public SealState seal() {
    Cluster cluster = store.state().cluster();
    if (cluster == null) {
      return SealState.UNINITIALIZED;
    }
    if (!cluster.distributed()) {
      return SealState.INITIALIZING;
    }
    return cluster.sealed()
        ? SealState.SEALED_BY_OPERATOR
        : store.isUnsealed() ? SealState.UNSEALED : SealState.SEALED;
  }

  /** Why it cannot serve data now; empty when it can. */
  public Optional<Failure> notReady() {
    return switch (seal()) {
      case UNSEALED -> parts.unerased.get().map(why -> Failure.notReady(Reason.LAGGING, why));
      case UNINITIALIZED, INITIALIZING -> Optional.of(Failure.notReady(Reason.UNINITIALIZED, reason()));
      case SEALED, SEALED_BY_OPERATOR, UNKNOWN -> Optional.of(Failure.notReady(Reason.SEALED, reason()));
    };
  }

  /** Why it does not serve, one clause; empty when it does. */
  public String reason() {
    return switch (seal()) {
      case UNSEALED -> leaderName().isEmpty() ? "no leader is known" : parts.unerased.get().orElse("");
      case UNINITIALIZED -> "the cluster was never bootstrapped";
      case INITIALIZING -> "not all Keepers hold their shard yet";
      case SEALED_BY_OPERATOR -> "sealed by an operator, until 'spike operator unseal' or 'restore'"
          + parts.restoring.get().map(how -> "; " + how).orElse("");
      case SEALED, UNKNOWN ->
        parts.restoring.get().or(parts.obstacle).orElse("the root key is being collected from the Keepers");
    };
  }

  /** As {@link #reason()}, and what an operator must know although it serves. */
  private String noteworthy() {
    Optional<String> standingStill = role() == NodeRole.LEADER
        ? Clocks.standingStill(store.state().logTime(), Clocks.nanos(clock))
        : Optional.empty();
    return Stream.of(Optional.of(reason()).filter(reason -> !reason.isEmpty()), parts.dispute.get(), standingStill)
        .flatMap(Optional::stream).collect(Collectors.joining("; "));
  }

  /** What this node knows of the Keepers, index 1 first; empty before it has asked any. */
  public List<KeeperReport> keepers() {
    return parts.keepers.get().orElse(List.of());
  }

  /** Answers that are not in the log yet. */
  public Journal.Backlog unrecorded() {
    return parts.unrecorded.get();
  }

  /** How many requests the audit stream leaves out, since this node began. */
  public long untold() {
    return parts.untold.getAsLong();
  }

  /** What it tells its peers. */
  public NodeStatus facts() {
    List<KeeperState> keepers = keepers().stream().map(KeeperReport::state).toList();
    return new NodeStatus(seal(), self.address().toString(), version, noteworthy(), keepers, store.isUnsealed(),
        FeatureLevel.NEWEST, zone, parts.free.getAsLong(), secondsUntilFull.getAsLong());
  }

  /** Whether reads and writes can be had from it now. */
  public boolean serves() {
    return seal() == SealState.UNSEALED && leaderName().isPresent() && parts.unerased.get().isEmpty();
  }
}
