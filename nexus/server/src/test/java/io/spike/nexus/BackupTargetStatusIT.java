package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.BackupTargetState;
import io.spike.api.BackupTargetStatus;
import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterProblem;
import io.spike.api.Routes;
import io.spike.api.wire.Codecs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the status of real nodes shows about their backup directories. */
@Tag("faults")
class BackupTargetStatusIT {

  private static final String TARGET = "SPIKE_NEXUS_BACKUP_TARGET";

  private static ClusterAnswer status(TestCluster cluster) throws Exception {
    return Codecs.of(ClusterAnswer.class).decode(cluster.client(0, TestCluster.SUPERUSER).get(Routes.CLUSTER).bytes());
  }

  private static void eventually(ThrowingRunnable assertion) {
    Awaitility.await().atMost(Duration.ofMinutes(3)).untilAsserted(assertion);
  }

  private static void awaitTarget(TestCluster cluster, BackupTargetState state, String text) {
    eventually(() -> {
      ClusterAnswer status = status(cluster);
      assertThat(status.nodes()).hasSize(2).allSatisfy(
          node -> assertThat(node.backupTarget()).isNotNull().extracting(BackupTargetStatus::state).isEqualTo(state));
      assertThat(String.valueOf(status.problems())).contains(text);
    });
  }

  /** Waits until every node sees a recent backup, and these are the only problems of the backups. */
  private static void awaitBackupProblems(TestCluster cluster, String... codes) {
    eventually(() -> assertThat(status(cluster).problems()).extracting(ClusterProblem::code)
        .doesNotContain("status-incomplete", "node-unreachable").filteredOn(code -> code.startsWith("backup-"))
        .containsExactly(codes));
  }

  @Test
  void emptyNodesReportContentOfTarget(@TempDir Path data) throws Exception {
    Path target = data.resolve("target");
    try (TestCluster cluster = TestCluster.uninitialized(data, 2, Map.of(TARGET, target.toString()))) {
      awaitTarget(cluster, BackupTargetState.UNREADABLE, target + " does not exist");

      Files.createDirectories(target.resolve("lost+found"));
      Files.createFile(target.resolve("README"));
      awaitTarget(cluster, BackupTargetState.EMPTY, "not-initialized");

      Files.createFile(target.resolve("0a1b2c3d.5f0c1e7a9b3d2c48-20260101T000000Z-1.7.backup"));
      awaitTarget(cluster, BackupTargetState.HAS_BACKUPS, "has backups (the newest is from 2026-01-01T00:00:00Z");
      assertThat(cluster.client(0, "spiffe://spike.ist/workload/web").get(Routes.CLUSTER).status()).isEqualTo(401);
    }
  }

  @Test
  @Tag("nightly")
  void separateDirectoriesAreReportedAlthoughEachHasBackup(@TempDir Path data) throws Exception {
    String shared = Files.createDirectory(data.resolve("shared")).toString();
    try (TestCluster cluster = TestCluster.ready(data, 3, Map.of(TARGET, shared))) {
      awaitBackupProblems(cluster, "backup-on-data-disk");
      assertThat(status(cluster).nodes()).allMatch(node -> node.backupTarget() == null);

      // As the first follower, this node takes the backups.
      cluster.stop(0);
      cluster.leader();
      cluster.setVariable(TARGET, Files.createDirectory(data.resolve("own")).toString());
      cluster.restart(0);
      awaitBackupProblems(cluster, "backup-on-data-disk", "backup-target-differs");

      cluster.setVariable(TARGET, shared);
      cluster.stop(0);
      cluster.restart(0);
      awaitBackupProblems(cluster, "backup-on-data-disk");
    }
  }
}
