package io.spike.nexus.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantile;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot;
import io.prometheus.metrics.model.snapshots.StateSetSnapshot.StateSetDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.api.ShardStorage;
import io.spike.keeper.KeeperReport;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.journal.Journal;
import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftMeters;
import io.spike.raft.model.RaftStatus;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Prometheus metrics for the node's seal state, Raft progress, audit backlog and the Keepers (servers that each hold
 * one root key shard), read from memory. Thread-safe.
 */
final class StateMetrics implements MultiCollector {

  private static final double NANOS_PER_SECOND = 1e9;

  private final NodeState node;

  StateMetrics(NodeState node) {
    this.node = node;
  }

  @Override
  public MetricSnapshots collect() {
    List<MetricSnapshot> all = new ArrayList<>();
    all.add(InfoSnapshot.builder().name("spike_build").help("Build information.")
        .dataPoint(InfoDataPointSnapshot.builder().labels(Labels.of("version", node.version())).build()).build());
    all.add(gauge("spike_serving", "1 if this node can serve reads and writes.", node.isServing() ? 1 : 0));
    all.add(StateSetSnapshot.builder().name("spike_seal_state").help("Seal state of this node.")
        .dataPoint(stateSet(SealState.values(), SealState::wire, node.sealState(), Labels.EMPTY)).build());
    all.add(StateSetSnapshot.builder().name("spike_raft_role").help("Raft role of this node.")
        .dataPoint(stateSet(NodeRole.values(), NodeRole::wire, node.role(), Labels.EMPTY)).build());
    node.raft().ifPresent(raft -> {
      addRaftStatus(raft, all);
      all.add(gauge("spike_raft_voters", "Voting members known to this node, including those that are down.",
          node.voterCount()));
      addRaftMeters(RaftNode.meters(raft.self()), all);
    });
    GaugeSnapshot.Builder clocks = GaugeSnapshot.builder().name("spike_clock_offset_seconds")
        .help("Offset of each voter's clock from the median; positive if it is ahead. Reported by the leader.");
    node.clockOffsets().forEach((name, offset) -> clocks.dataPoint(GaugeDataPointSnapshot.builder()
        .labels(Labels.of("node", name)).value(offset.toNanos() / NANOS_PER_SECOND).build()));
    all.add(clocks.build());
    addLogMetrics(node.logState(), all);
    all.add(gauge("spike_entries_left_out",
        "Entries that this node skips because it cannot decrypt them. Capped at 1000; 0 while sealed.",
        node.skippedEntries()));
    Journal.Backlog backlog = node.journalBacklog();
    all.add(gauge("spike_journal_bytes",
        "Size of the access records in this node's journal that are not yet committed to the log.",
        backlog.bytes()));
    all.add(gauge("spike_journal_lag_seconds",
        "Age of the oldest access record not yet committed to the log; 0 if there is none.",
        backlog.age().toNanos() / NANOS_PER_SECOND));
    all.add(counter("spike_audit_stream_dropped",
        "Requests dropped from the audit stream because its consumer was too slow.", node.droppedAuditLines()));
    addKeeperMetrics(node.keepers(), all);
    return new MetricSnapshots(all);
  }

  private static void addRaftStatus(RaftStatus raft, List<MetricSnapshot> all) {
    all.add(gauge("spike_raft_term", "Raft term of this node.", raft.term()));
    all.add(gauge("spike_raft_committed_index", "Highest Raft index that this node knows to be committed.",
        raft.commitIndex()));
    all.add(gauge("spike_raft_applied_index", "Highest Raft index applied to this node's store.", raft.appliedIndex()));
    all.add(counter("spike_raft_snapshots_installed", "Snapshots that this node installed from other nodes.",
        raft.snapshotsInstalled()));
  }

  private static void addRaftMeters(RaftMeters raft, List<MetricSnapshot> all) {
    all.add(counter("spike_raft_elections", "Elections started by this node.", raft.elections()));
    all.add(SummarySnapshot.builder().name("spike_raft_sync_seconds")
        .help("Raft log fsync latency over the last 1000 syncs.")
        .dataPoint(SummaryDataPointSnapshot.builder().count(raft.syncs())
            .quantiles(
                Quantiles.of(new Quantile(0.5, raft.medianSyncSeconds()), new Quantile(0.99, raft.p99SyncSeconds())))
            .build())
        .build());
    GaugeSnapshot.Builder followers = GaugeSnapshot.builder().name("spike_raft_follower_index")
        .help("Highest Raft index known to be replicated to each follower. Reported by the leader.");
    raft.followerMatchIndexes().forEach((name, index) -> followers
        .dataPoint(GaugeDataPointSnapshot.builder().labels(Labels.of("follower", name)).value(index).build()));
    all.add(followers.build());
  }

  private static void addLogMetrics(LogState state, List<MetricSnapshot> all) {
    if (state.cluster() == null) {
      return;
    }
    all.add(
        gauge("spike_log_sequence", "Sequence number of the last log entry in this node's store.", state.sequence()));
    all.add(gauge("spike_feature_level", "Feature level of the log.", state.requireCluster().featureLevel()));
    all.add(
        gauge("spike_feature_level_supported", "Highest feature level that this node supports.", FeatureLevel.NEWEST));
    all.add(gauge("spike_cluster_frozen", "1 while a planned move has stopped writes.", state.isFrozen() ? 1 : 0));
    all.add(gauge("spike_recovery_shards_exported", "1 if valid recovery shards have been exported.",
        state.requireCluster().hasRecoveryShards() ? 1 : 0));
    all.add(gauge("spike_log_time_seconds", "Log time of the last log entry in this node's store, in Unix seconds.",
        state.logTime() / NANOS_PER_SECOND));
  }

  private static void addKeeperMetrics(List<KeeperReport> keepers, List<MetricSnapshot> all) {
    StateSetSnapshot.Builder states = StateSetSnapshot.builder().name("spike_keeper_state")
        .help("State of each Keeper's shard at the last check. The leader checks the Keepers.");
    CounterSnapshot.Builder wrongShards = CounterSnapshot.builder().name("spike_keeper_wrong_shards")
        .help("Invalid shards returned by each Keeper since this node started monitoring the Keepers.");
    StateSetSnapshot.Builder storage = StateSetSnapshot.builder().name("spike_keeper_storage")
        .help("Whether each Keeper's shard would survive its restart, at the last check.");
    for (KeeperReport keeper : keepers) {
      Labels labels = Labels.of("keeper", Integer.toString(keeper.index()), "address", keeper.address().toString());
      states.dataPoint(stateSet(KeeperState.values(), KeeperState::wire, keeper.state(), labels));
      storage.dataPoint(stateSet(ShardStorage.values(), ShardStorage::wire, keeper.storage().state(), labels));
      wrongShards.dataPoint(CounterDataPointSnapshot.builder().labels(labels).value(keeper.wrongShardCount()).build());
    }
    all.add(states.build());
    all.add(storage.build());
    all.add(wrongShards.build());
  }

  static GaugeSnapshot gauge(String name, String help, double value) {
    return GaugeSnapshot.builder().name(name).help(help)
        .dataPoint(GaugeDataPointSnapshot.builder().value(value).build()).build();
  }

  static CounterSnapshot counter(String name, String help, long value) {
    return CounterSnapshot.builder().name(name).help(help)
        .dataPoint(CounterDataPointSnapshot.builder().value(value).build()).build();
  }

  private static <E extends Enum<E>> StateSetDataPointSnapshot stateSet(E[] values, Function<E, String> name,
      E currentValue,
      Labels labels) {
    StateSetDataPointSnapshot.Builder states = StateSetDataPointSnapshot.builder().labels(labels);
    for (E value : values) {
      states.state(name.apply(value), value == currentValue);
    }
    return states.build();
  }
}
