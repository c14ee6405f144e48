package io.spike.nexus;

import io.spike.nexus.cluster.DiskSpaceTask;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.cluster.ScalingTask;
import io.spike.nexus.cluster.ZoneTask;
import io.spike.nexus.comparison.ReplicaComparisonTask;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.erasure.ErasureTask;
import io.spike.nexus.erasure.IndexCompactionTask;
import io.spike.nexus.erasure.PruningTask;
import io.spike.nexus.erasure.RetentionTask;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.storage.CompactionTask;
import io.spike.nexus.storage.InitialStorageTask;
import io.spike.nexus.storage.SpaceReclaimTask;
import io.spike.nexus.storage.StorageMonitor;
import io.spike.nexus.tenant.ScopeUsageTask;
import io.spike.nexus.tenant.TenantErasureTask;
import io.spike.nexus.upgrade.UpgradeRepairs;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.time.InstantSource;
import java.util.Optional;

/** Starts the periodic tasks that maintain the disk, the log and the membership. */
final class MaintenancePhase {

  final DiskSpaceTask disk;
  final ZoneTask zones;
  final Membership membership;
  final Optional<ScalingTask> scaling;
  final InitialStorageTask initialStorage;
  final ErasureTask erasure;
  final ScopeUsageTask scopeUsage;
  final StorageMonitor storageMonitor;

  MaintenancePhase(Startup startup, StoragePhase storage, ReplicationPhase replication, JournalPhase recording) {
    NexusConfig config = startup.config();
    String id = startup.id();
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;
    LogReader reader = replication.reader;
    LogWriter writer = replication.writer;

    disk = components.add(new DiskSpaceTask(raft, replication.candidates, config.dataDirectory(), store.log()));
    SpaceReclaimTask reclaim = components
        .add(new SpaceReclaimTask(store.log(), storage.index, raft, replication.reserve));
    zones = components.add(new ZoneTask(store, raft, config.zones()));
    components.addTask(new UpgradeRepairs(store, writer, id).task(raft).start());
    membership = new Membership(store, raft, replication.candidates, reader, writer, replication.state,
        recording.drain);
    scaling = Optional.ofNullable(config.statefulSet())
        .map(statefulSet -> components.add(new ScalingTask(statefulSet, raft, membership, id)));
    initialStorage = components.add(new InitialStorageTask(store, raft, reader, writer, config, id));
    erasure = components
        .add(new ErasureTask(store, raft, config.self().name(), config.erasureInterval(), reclaim.rewriteRunner()));
    components.add(new TenantErasureTask(store, raft, writer, raft::members, id));
    scopeUsage = components.add(new ScopeUsageTask(store, raft, writer, id));
    components.add(new PruningTask(store, raft, writer, config.pruningDelay(), id));
    components.add(new RetentionTask(store, raft, writer, config.pruningDelay(), id));
    CompactionTask compaction = components
        .add(new CompactionTask(store, raft, writer, clock, config.pruningDelay(), id));
    components.add(new IndexCompactionTask(storage.index, config.erasureInterval()));
    components.add(new ReplicaComparisonTask(store, raft, replication.comparisons, clock,
        comparisonSettings(config.comparison())));

    storageMonitor = components
        .add(new StorageMonitor(store, raft, replication.reserve, storage.archive.isPresent(), compaction::problem));
  }

  private static ReplicaComparisonTask.Settings comparisonSettings(NexusConfig.Comparison comparison) {
    return new ReplicaComparisonTask.Settings(comparison.interval(), comparison.scrubInterval(),
        comparison.scrubBytesPerSecond());
  }
}
