package io.spike.nexus;

import io.spike.api.BuildVersion;
import io.spike.identity.SvidSource;
import io.spike.nexus.admission.WriteAdmission;
import io.spike.nexus.checkpoint.BackupCheckpoints;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.cluster.DiskReserveTask;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.nexus.cluster.PeerStatusCache;
import io.spike.nexus.comparison.ReplicaComparisons;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.seal.FirstSecretGuard;
import io.spike.nexus.shipping.ContinuousBackup;
import io.spike.nexus.storage.FlushTask;
import io.spike.nexus.upgrade.Upgrades;
import io.spike.raft.RaftNode;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.EventStore;
import java.io.IOException;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** Starts Raft, and creates the reader and the writer that use it. */
final class ReplicationPhase {

  final NodeState state;
  final ReplicaComparisons comparisons;
  final TransferCandidates candidates;
  final RaftNode raft;
  final ContinuousBackup continuous;
  final PeerStatusCache peers;
  final DiskReserve reserve;
  final LogReader reader;
  final WriteAdmission admission;
  final FirstSecretGuard firstSecretGuard;
  final LogWriter writer;

  ReplicationPhase(Startup startup, StoragePhase storage, CompletableFuture<NodeState.Components> laterComponents)
      throws IOException {
    NexusConfig config = startup.config();
    SvidSource identity = startup.identity();
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;

    // Raft applies entries and reports the node's status from its first moment, so their receivers must exist before it.
    CompletableFuture<NodeState.Replication> started = new CompletableFuture<>();
    state = new NodeState(config.self(), config.members(), store, clock,
        new NodeState.Settings(BuildVersion.CURRENT, config.zones().own(), startup.maxFeatureLevel(),
            config.upgradeHold()),
        () -> identity.current().problem(), started, laterComponents);
    comparisons = new ReplicaComparisons(config.self().name(), () -> started.resultNow().raft().members(),
        ThreadLocalRandom.current().nextLong(), () -> store.state().raftPosition().index());
    store.log().setComparisonListener(comparisons::onPointReached);
    candidates = new TransferCandidates(
        peer -> NodeStatus.decode(peer.status()).leaderPriority(config.zones().preferredLeaderZone()));
    raft = components.add(RaftNode.start(startup.raftSettings(), store.replica(), identity,
        config.roles()::isNexus, () -> state.status().encode(), candidates));
    // Closed after everything that writes.
    continuous = components.add(new ContinuousBackup(store, raft, config.backups(), storage.unshipped));
    peers = components.add(new PeerStatusCache(raft));
    store.policies().setClock(() -> Clocks.nanos(raft.clusterClock()));
    reserve = new DiskReserve(config.dataDirectory());
    DiskReserveTask reserveTask = components.add(new DiskReserveTask(raft, peers, reserve, store.log()));
    started.complete(new NodeState.Replication(raft, peers, reserveTask));
    components.add(new FlushTask(store.log(), () -> !reserve.isNear()));

    // Projections. They stop receiving entries before Raft, and with it the log, closes.
    components.add(store.projections()).add(storage.index);
    reader = new LogReader(store, deadline -> raft.confirmRead(raft.shortenDeadlineIfLeaderless(deadline)),
        clock, continuous);
    admission = new WriteAdmission(store, reader::catchUp, storage.growth, state::quorumDiskSpace);
    firstSecretGuard = new FirstSecretGuard(store, raft, reader::catchUp, admission);
    // Deadlines always follow the system's clock.
    writer = new LogWriter(store,
        (proposal, deadline) -> raft.submit(proposal, raft.shortenDeadlineIfLeaderless(deadline)),
        InstantSource.system(),
        reader::catchUp, firstSecretGuard, level -> Upgrades.requiredAction(store, raft, level, peers.reports()));
    store.backups().setCheckpointRecorder(new BackupCheckpoints(store, writer, startup.id()));
    components.addTask(admission.startAging());
  }
}
