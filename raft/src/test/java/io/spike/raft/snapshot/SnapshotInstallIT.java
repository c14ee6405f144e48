package io.spike.raft.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.TestCluster;
import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class SnapshotInstallIT {

  private static RaftSettings withSmallLog(RaftSettings settings) {
    return settings.withSnapshots(256 << 10, 100_000, 0).withSegmentBytes(64 << 10);
  }

  private static void fill(TestCluster cluster, String node, String prefix, int count) {
    List<CompletableFuture<byte[]>> writes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      writes.add(cluster.submit(node, prefix + i, 2000));
    }
    writes.forEach(CompletableFuture::join);
    cluster.node(node).files().triggerSnapshot().join();
  }

  @Test
  void emptyAndLaggingNodesCatchUpBySnapshot(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1), SnapshotInstallIT::withSmallLog)) {
      cluster.start("node-1");
      cluster.start("node-2");
      fill(cluster, cluster.leader(), "a", 1000);
      cluster.startHealing("node-3");
      cluster.awaitEqual(1000);
      assertThat(cluster.replica("node-3").replacements()).as("installed a snapshot").isPositive();
      // The replica shows the snapshot's content before the installation is counted.
      Awaitility.await().atMost(Duration.ofSeconds(20))
          .until(() -> cluster.node("node-3").status().snapshotsInstalled() > 0);
      assertThat(cluster.replica("node-3").requests()).isEqualTo(cluster.replica("node-1").requests());
      assertThat(cluster.read("node-3")).isEqualTo(1000);
      Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> cluster.running().stream()
          .map(name -> cluster.node(name).voters())
          .allMatch(voters -> voters.current().contains("node-3.1") && voters.previous().isEmpty()));

      String lagging = cluster.follower();
      cluster.kill(lagging);
      fill(cluster, cluster.leader(), "b", 1000);
      cluster.start(lagging);
      cluster.awaitEqual(2000);
      assertThat(cluster.replica(lagging).replacements()).isPositive();

      // A restart starts from the installed snapshot.
      cluster.kill(lagging);
      cluster.start(lagging);
      assertThat(cluster.replica(lagging).size()).isGreaterThanOrEqualTo(2000);
      assertThat(cluster.node(lagging).files().lastFileTransferId()).as("remembers that files came from a peer")
          .isNotZero();
      assertThat(cluster.node(cluster.leader()).files().lastFileTransferId()).isZero();
      assertThat(cluster.write(lagging, "last")).isEqualTo(2001);
      assertThat(cluster.read(lagging)).isEqualTo(2001);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void logSizeThresholdTriggersSnapshotAndPurgesOldFiles(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, SnapshotInstallIT::withSmallLog)) {
      String leader = cluster.leader();
      Path group = directory.resolve(leader).resolve("raft")
          .resolve(cluster.settings(leader).groupId().toString());
      SnapshotDirectory seen = new SnapshotDirectory(group.resolve("sm"), group.resolve("tmp"));
      for (int round = 0; round < 4; round++) {
        List<CompletableFuture<byte[]>> writes = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
          writes.add(cluster.submit(leader, round + "x" + i, 2000));
        }
        writes.forEach(CompletableFuture::join);
        long before = seen.newest().index();
        // No explicit trigger: the written bytes cause the snapshot.
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> seen.refresh().index() > before);
      }
      try (Stream<Path> snapshots = Files.list(group.resolve("sm"))) {
        assertThat(snapshots.count()).isBetween(1L, 3L);
      }
      try (Stream<Path> log = Files.list(group.resolve("current"))) {
        assertThat(log.filter(file -> file.getFileName().toString().startsWith("log_")).count()).isLessThan(40);
      }
    }
  }
}
