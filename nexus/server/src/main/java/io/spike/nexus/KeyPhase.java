package io.spike.nexus;

import io.spike.keeper.KeeperClient;
import io.spike.keeper.ShardCollector;
import io.spike.nexus.checkpoint.CheckpointTask;
import io.spike.nexus.compromise.KeyReplacementTask;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.seal.BootstrapVerifier;
import io.spike.nexus.seal.LeaderKeyTask;
import io.spike.nexus.seal.RootKeyRestorer;
import io.spike.nexus.seal.RootRotations;
import io.spike.nexus.seal.ServerSurvey;
import io.spike.nexus.seal.TenantKeyShards;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.seal.UnsealLoop;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.time.InstantSource;

/** Obtains the root key, from the Keepers or from recovery shards, and starts the tasks that sign and rotate. */
final class KeyPhase {

  final KeeperClient keepers;
  final ShardCollector collector;
  final UnsealLoop unsealing;
  final RootKeyRestorer restorer;
  final CheckpointTask checkpoints;
  final RootRotations rotations;
  final TenantRotations tenantRotations;
  final ServerSurvey survey;
  final LeaderKeyTask leaderTask;

  KeyPhase(Startup startup, StoragePhase storage, ReplicationPhase replication) {
    NexusConfig config = startup.config();
    String id = startup.id();
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;
    LogReader reader = replication.reader;
    LogWriter writer = replication.writer;

    keepers = components.add(new KeeperClient(startup.identity(), config.roles(), config.keepers()));
    keepers.identifyHistory(store.log()::shortHistoryId);
    collector = components.add(BootstrapVerifier.newShardCollector(store, keepers, config.threshold()));
    unsealing = components.add(new UnsealLoop(store, reader, collector));
    TenantKeyShards tenantKeyShards = components.add(new TenantKeyShards(store, raft, reader, writer, id));
    restorer = components.add(new RootKeyRestorer(store, raft, reader, writer, tenantKeyShards));
    checkpoints = components.add(new CheckpointTask(store, raft, clock, id));
    rotations = new RootRotations(store, writer, keepers, config.threshold(), clock,
        config.rootRotationInterval(), id);
    tenantRotations = new TenantRotations(store, writer, clock, config.tenantRotationInterval(),
        TenantRotations.MAX_ENTRIES, id);
    survey = new ServerSurvey(raft, keepers, startup.identity(), config.roles());
    components.addTask(KeyReplacementTask.start(store, raft, tenantRotations));
    leaderTask = components
        .add(new LeaderKeyTask(store, raft, keepers, rotations, tenantRotations, config.keeperUpdateInterval(), id));
  }
}
