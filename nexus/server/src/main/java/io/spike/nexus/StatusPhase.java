package io.spike.nexus;

import io.spike.api.cluster.ProblemCode;
import io.spike.identity.ServerCertificate;
import io.spike.nexus.backupservice.BackupDiskCheck;
import io.spike.nexus.backupservice.EarlierBackupCheck;
import io.spike.nexus.check.ExpiryCheck;
import io.spike.nexus.check.NodeChecks;
import io.spike.nexus.check.PolicyCheck;
import io.spike.nexus.check.RotationCheck;
import io.spike.nexus.cluster.BackupReport;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.cluster.ScalingTask;
import io.spike.nexus.compromise.RecoveryProgress;
import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.MetadataReader;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Starts the node's checks, and collects what the other phases contribute to its status. */
final class StatusPhase {

  private StatusPhase() {}

  /** Returns the check whose results are also metrics. */
  static ExpiryCheck start(Startup startup, ListenerTls tls, StoragePhase storage, ReplicationPhase replication,
      JournalPhase recording, KeyPhase keys, MaintenancePhase maintenance, BackupPhase backups, ServicePhase services,
      CompletableFuture<NodeState.Components> laterComponents) {
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;

    RotationCheck rotationCheck = new RotationCheck(store, raft, new MetadataReader(store, clock), clock);
    components.addTask(rotationCheck.task().start());
    ExpiryCheck expiryCheck = new ExpiryCheck(store, raft,
        new ExpirationScanner(store, new MetadataReader(store, clock)));
    components.addTask(expiryCheck.task().start());
    PolicyCheck policyCheck = new PolicyCheck(store, raft, services.domains);
    components.addTask(policyCheck.task().start());
    BackupDiskCheck backupDisk = new BackupDiskCheck(startup.config().backups(), startup.config().dataDirectory());
    components.addTask(backupDisk.task().start());
    EarlierBackupCheck earlierBackups = new EarlierBackupCheck(startup.config().backups(),
        () -> replication.state.logState().cluster() != null);
    components.addTask(earlierBackups.task().start());
    NodeChecks checks = new NodeChecks(replication.state,
        new NodeChecks.Sources(startup.identity(), tls.certificate(), keys.keepers, backups.task, backupDisk,
            replication.continuous, maintenance.zones, rotationCheck, expiryCheck,
            policyCheck, backups.holders, new RecoveryProgress(storage.store, backups.task),
            services.auth::unreachableKeySets, startup.taskFailures()));
    laterComponents.complete(new NodeState.Components(() -> Optional.of(raft.status()), keys.unsealing::sealedReason,
        keys.restorer::progress, maintenance.erasure::mustNotServeReason,
        () -> Stream.of(NodeProblem.of(ProblemCode.REPLICAS_DIFFER, replication.comparisons.dispute()),
            NodeProblem.of(ProblemCode.KEEPER_INVALID_SHARD, keys.leaderTask.describeWrongShards()),
            NodeProblem.of(ProblemCode.ZONE_INDISPENSABLE, maintenance.zones.warning()),
            NodeProblem.of(ProblemCode.DISK_LOW, maintenance.disk.warning()),
            NodeProblem.of(ProblemCode.AUDIT_STORAGE, maintenance.storageMonitor.warning()),
            NodeProblem.of(ProblemCode.SCALING_BLOCKED, maintenance.scaling.flatMap(ScalingTask::warning)),
            NodeProblem.of(ProblemCode.SERVER_CERTIFICATE_UNUSABLE,
                tls.certificate().flatMap(ServerCertificate::warning)))
            .flatMap(Optional::stream).toList(),
        () -> keys.leaderTask.keepers().or(keys.unsealing::keepers), recording.journal::backlog,
        startup.auditStream()::dropped,
        maintenance.disk::freeBytes, raft::clockOffsets, () -> raft.members().size(),
        maintenance.disk::secondsUntilFull, recording.progress, checks::problems,
        () -> new BackupReport(backups.task.newestVerifiedFile(), earlierBackups.status()),
        services.upgrades::floorObstacle));
    components.addTask(checks.task().start());
    return expiryCheck;
  }
}
