package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A lagging node installs a snapshot from a leader that has purged its log. The leader then fails, and the third node,
 * which has the full log, can commit only with the installing node.
 */
@Tag("faults")
class LeaderLossDuringSnapshotInstallIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final int WRITES = 500;

  /** The progress of the installation when the leader fails. */
  enum Step {
    REQUESTED, HALF_FETCHED, FETCHED, INSTALLED
  }

  private static RaftSettings tune(RaftSettings settings) {
    return settings.self().equals("node-1")
        ? settings.withSnapshots(1 << 30, 1_000_000, 0).withSegmentBytes(64 << 10)
        : settings.withSnapshots(1 << 30, 1_000_000, 1_000_000).withSnapshotBytesPerSecond(500_000);
  }

  @ParameterizedTest
  @EnumSource(Step.class)
  @Tag("nightly")
  void quorumSurvivesLeaderLossAtAnyInstallStep(Step step, @TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1),
        LeaderLossDuringSnapshotInstallIT::tune)) {
      cluster.startAll();
      makeLeader(cluster, "node-1");
      // Ratis does not count the vote of a node without any entry.
      cluster.write("node-1", "first");
      cluster.awaitEqual(1);
      cluster.kill("node-3");
      write(cluster, "node-1");
      cluster.node("node-1").files().triggerSnapshot().join();

      if (step == Step.REQUESTED) {
        cluster.link("node-3", "node-1").cut();
        cluster.link("node-3", "node-2").cut();
      }
      cluster.start("node-3");
      await(() -> cluster.node("node-3").status().installingSnapshot());
      if (step == Step.FETCHED) {
        // The node can still send requests, but receives none.
        cluster.link("node-1", "node-3").cut();
        cluster.link("node-2", "node-3").cut();
      }
      Path group = cluster.log("node-3").resolveSibling("sm");
      switch (step) {
        case REQUESTED -> assertThat(hasFile(group.resolveSibling("tmp"), "install.")).isFalse();
        case HALF_FETCHED -> await(() -> hasFile(group.resolveSibling("tmp"), "install."));
        case FETCHED -> await(() -> hasFile(group, "snapshot."));
        case INSTALLED -> await(() -> cluster.replica("node-3").replacements() > 0);
      }
      assertThat(cluster.replica("node-3").replacements() > 0).isEqualTo(step == Step.INSTALLED);

      cluster.kill("node-1");
      // Drop the data that the leader had in flight.
      cluster.link("node-1", "node-3").reset();
      cluster.heal();
      assertThat(cluster.submit("node-2", "after", 30)).succeedsWithin(TIMEOUT);
      cluster.awaitEqual(WRITES + 2);
      assertThat(cluster.replica("node-3").requests()).isEqualTo(cluster.replica("node-2").requests());
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void followerWhoseLogEndsAtLeadersPurgePointNeedsNoSnapshot(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withSnapshots(1 << 30, 1_000_000, 0))) {
      String lagging = cluster.leader();
      write(cluster, lagging);
      cluster.awaitEqual(WRITES);
      cluster.kill(lagging);
      // The next leader starts a new log file, and this snapshot purges the earlier ones.
      String leader = cluster.leader();
      cluster.write(leader, "missed");
      for (String name : cluster.running()) {
        cluster.node(name).files().triggerSnapshot().join();
      }
      cluster.start(lagging);
      cluster.awaitEqual(WRITES + 1);
      assertThat(cluster.replica(lagging).replacements()).as("needs no snapshot").isZero();
    }
  }

  @Test
  void leaderSendsSnapshotToLaggingNodeNeededForQuorum(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withSnapshots(1 << 30, 1_000_000, 0))) {
      makeLeader(cluster, "node-1");
      cluster.write("node-1", "first");
      cluster.awaitEqual(1);
      cluster.kill("node-3");
      cluster.write("node-1", "missed");
      // A new term starts a new log file, so the snapshot ends at the first entry that the leader keeps.
      makeLeader(cluster, "node-2");
      cluster.node("node-2").files().triggerSnapshot().join();
      cluster.kill("node-1");

      cluster.start("node-3");

      await(() -> cluster.replica("node-3").size() == 2);
      assertThat(cluster.replica("node-3").replacements()).isPositive();
      assertThat(cluster.write(cluster.leader(), "after")).isEqualTo(3);
    }
  }

  private static void makeLeader(TestCluster cluster, String name) {
    String leader = cluster.leader();
    if (!leader.equals(name)) {
      cluster.node(leader).transferLeadership(name, TIMEOUT).join();
      await(() -> cluster.node(name).status().readyLeader());
    }
  }

  private static void write(TestCluster cluster, String node) {
    List<CompletableFuture<byte[]>> writes = new ArrayList<>();
    for (int i = 0; i < WRITES; i++) {
      writes.add(cluster.submit(node, "r" + i, 2000));
    }
    writes.forEach(CompletableFuture::join);
  }

  private static void await(java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await().atMost(TIMEOUT).pollInterval(5, TimeUnit.MILLISECONDS).until(condition);
  }

  private static boolean hasFile(Path directory, String prefix) {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> found = Files.list(directory)) {
      return found.anyMatch(file -> file.getFileName().toString().startsWith(prefix));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
