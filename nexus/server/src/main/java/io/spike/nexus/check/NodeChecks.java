package io.spike.nexus.check;

import io.spike.api.ContinuousBackupStatus;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.api.cluster.ProblemCode;
import io.spike.identity.CertificateExpiry;
import io.spike.identity.ServerCertificate;
import io.spike.identity.SvidSource;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperReport;
import io.spike.nexus.backupservice.BackupDiskCheck;
import io.spike.nexus.backupservice.BackupTask;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.cluster.ZoneTask;
import io.spike.nexus.compromise.RecoveryProgress;
import io.spike.nexus.holder.HolderTask;
import io.spike.nexus.shipping.ContinuousBackup;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.TaskFailures;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Looks for the problems of one node that do not stop it from serving. A periodic task does that, so that a status
 * request never waits for a check. Thread-safe.
 */
public final class NodeChecks {

  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration MAX_RESULT_AGE = Duration.ofSeconds(30);
  private static final Duration MAX_JOURNAL_LAG = Duration.ofMinutes(1);

  /** The components that are checked. */
  public record Sources(SvidSource identity, Optional<ServerCertificate> certificate, KeeperClient keepers,
      BackupTask backups, BackupDiskCheck backupDisk, ContinuousBackup continuousBackup, ZoneTask zones,
      RotationCheck rotations, ExpiryCheck expiry,
      PolicyCheck policies, HolderTask holders, RecoveryProgress recovery,
      IntSupplier unreachableIssuers, TaskFailures tasks) {}

  /** The seal state and the role decide which checks run, so a result is complete only for those. */
  private record Snapshot(List<NodeProblem> problems, SealState seal, NodeRole role, long nanos) {}

  private final NodeState node;
  private final Sources sources;
  private volatile Snapshot snapshot = new Snapshot(List.of(), SealState.UNKNOWN, NodeRole.UNKNOWN, System.nanoTime());

  public NodeChecks(NodeState node, Sources sources) {
    this.node = node;
    this.sources = sources;
  }

  public PeriodicTask task() {
    return PeriodicTask.every("node-checks", INTERVAL, this::refresh).onPlatformThread();
  }

  /** Never blocks. */
  public List<NodeProblem> problems() {
    Snapshot last = snapshot;
    List<NodeProblem> found = new ArrayList<>(last.problems);
    if (last.seal != node.sealState() || last.role != node.role()
        || System.nanoTime() - last.nanos > MAX_RESULT_AGE.toNanos()) {
      found.add(NodeProblem.unknown("its checks have no current result"));
    }
    sources.tasks.describe().forEach(task -> found.add(new NodeProblem(ProblemCode.TASK_FAILING, task)));
    checkKeeperCertificates(found);
    return found;
  }

  private void refresh() {
    SealState seal = node.sealState();
    NodeRole role = node.role();
    List<NodeProblem> found = new ArrayList<>();
    checkOwnCertificates(found);
    if (seal == SealState.UNSEALED) {
      found.addAll(sources.backups.problems());
      sources.backupDisk.problem().filter(_ -> !sources.backups.isRehearsal()).ifPresent(found::add);
      sources.continuousBackup.status().ifPresent(status -> checkContinuousBackup(status, found));
      checkLog(found);
      if (role == NodeRole.LEADER) {
        found.addAll(sources.rotations.problems());
        found.addAll(sources.expiry.problems());
        found.addAll(sources.recovery.problems());
        found.addAll(sources.policies.problems());
        found.addAll(sources.holders.problems());
        found.addAll(sources.zones.missingZones(node.voterCount()));
      }
      int issuers = sources.unreachableIssuers.getAsInt();
      if (issuers > 0) {
        found.add(new NodeProblem(ProblemCode.ISSUER_UNREACHABLE, "key sets that cannot be fetched: " + issuers));
      }
      if (sources.zones.isCheckPending()) {
        found.add(NodeProblem.unknown("not all nodes have reported their zone yet"));
      }
    } else {
      found.add(NodeProblem.unknown("backups and rotations are checked only on an unsealed node"));
    }
    snapshot = new Snapshot(found, seal, role, System.nanoTime());
  }

  private void checkOwnCertificates(List<NodeProblem> found) {
    Instant now = Instant.now();
    NodeProblem.of(ProblemCode.CERTIFICATE_EXPIRING, CertificateExpiry.warning(sources.identity.current(), now))
        .ifPresent(found::add);
    NodeProblem.of(ProblemCode.CERTIFICATE_EXPIRING,
        sources.certificate.flatMap(served -> CertificateExpiry.warning(served, now))).ifPresent(found::add);
  }

  /** The last warning of an unreachable Keeper stays, because it may be the cause. */
  private void checkKeeperCertificates(List<NodeProblem> found) {
    KeeperClient keepers = sources.keepers;
    for (KeeperReport keeper : node.keepers()) {
      int index = keeper.index();
      keepers.certificateWarning(index).ifPresent(warning -> found
          .add(new NodeProblem(ProblemCode.CERTIFICATE_EXPIRING,
              keepers.names().get(index - 1) + " reports that " + warning)));
      if (keeper.state() == KeeperState.HOLDS_SHARD && !keepers.reportsCertificates(index)) {
        found.add(new NodeProblem(ProblemCode.KEEPER_NOT_CHECKED,
            keepers.names().get(index - 1) + " does not report on its certificates"));
      }
    }
  }

  private static void checkContinuousBackup(ContinuousBackupStatus status, List<NodeProblem> found) {
    NodeProblem.of(ProblemCode.BACKUP_BEHIND, Optional.ofNullable(status.problem())).ifPresent(found::add);
    if (status.unsafeKeyInUse()) {
      found.add(new NodeProblem(ProblemCode.BACKUP_BEHIND, "a key or password is in use that a restore would lose"));
    }
  }

  private void checkLog(List<NodeProblem> found) {
    if (node.skippedEntries() > 0) {
      found.add(new NodeProblem(ProblemCode.ENTRIES_UNDECRYPTABLE, "skipped entries: " + node.skippedEntries()));
    }
    Duration lag = node.journalBacklog().age();
    if (lag.compareTo(MAX_JOURNAL_LAG) > 0) {
      found.add(new NodeProblem(ProblemCode.AUDIT_BACKLOG, "access records have waited for " + lag.toSeconds() + " s"));
    }
  }
}
