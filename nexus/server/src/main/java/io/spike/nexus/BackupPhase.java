package io.spike.nexus;

import io.spike.nexus.backupservice.BackupSpool;
import io.spike.nexus.backupservice.BackupTask;
import io.spike.nexus.freeze.ClaimConfirmation;
import io.spike.nexus.holder.HolderTask;
import io.spike.nexus.seal.HolderShardPublisher;
import io.spike.nexus.task.RunCondition;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.io.IOException;

/** Starts scheduled backups. Continuous backup starts with Raft, because it must outlive every writer. */
final class BackupPhase {

  final BackupSpool spool;
  final BackupTask task;
  final HolderTask holders;

  BackupPhase(Startup startup, StoragePhase storage, ReplicationPhase replication, KeyPhase keys) throws IOException {
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;

    spool = BackupSpool.open(startup.directory("backup"), store,
        Math.max(startup.raftSettings().freeSpaceMin(), replication.reserve.bytes()));
    task = components
        .add(new BackupTask(store, raft, spool, startup.config().backups(), startup.directory("known-backups"),
            replication.continuous));

    components.addTask(ClaimConfirmation.start(store, raft, task));
    holders = new HolderTask(store, RunCondition.unsealedLeader(store, raft),
        new HolderShardPublisher(store, replication.writer, keys.rotations, startup.id()), task::catalog,
        startup.config().backups().interval(), startup.clock());
    components.addTask(holders.task().start());
  }
}
