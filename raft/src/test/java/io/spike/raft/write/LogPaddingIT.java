package io.spike.raft.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.RaftNode;
import io.spike.raft.TestCluster;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.ratis.RatisGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class LogPaddingIT {

  private static final String ERASED = "this-shall-be-gone";

  @Test
  void fillerEntriesLetEveryNodePurgeEarlierRaftEntries(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withSnapshots(64 << 20, 1_000_000, 100).withSegmentBytes(1 << 20))) {
      cluster.write(cluster.leader(), ERASED);
      cluster.awaitEqual(1);
      for (String name : cluster.names()) {
        assertThat(logContainsMarker(cluster, directory, name)).as("before, %s", name).isTrue();
      }
      long index = cluster.node(cluster.leader()).status().appliedIndex();
      // Padding fails if leadership changes meanwhile, as it may on a busy machine. The erasure task then retries on the new leader.
      Awaitility.await().atMost(Duration.ofSeconds(60)).ignoreException(UnavailableException.class)
          .untilAsserted(() -> cluster.node(cluster.leader()).padLog());
      for (String name : cluster.names()) {
        RaftNode node = cluster.node(name);
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
          node.files().replaceSnapshots();
          return node.files().firstLogIndex() > index;
        });
        assertThat(logContainsMarker(cluster, directory, name)).as("afterwards, %s", name).isFalse();
        assertThat(snapshots(cluster, directory, name)).hasSize(1);
      }
      assertThat(cluster.read(cluster.follower())).isEqualTo(1);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void leaderWaitsOnlyForResponsiveFollowers(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory)) {
      Awaitility.await("followers that respond lack a future entry").atMost(Duration.ofSeconds(30))
          .until(() -> !leader(cluster).haveResponsiveFollowersCommitted(Long.MAX_VALUE));
      cluster.crash(cluster.follower());
      cluster.write(cluster.leader(), "after the crash");
      long committed = leader(cluster).commitIndex();
      Awaitility.await("the crashed follower is ignored").atMost(Duration.ofSeconds(30))
          .until(() -> leader(cluster).haveResponsiveFollowersCommitted(committed));
    }
  }

  @Test
  void waitForFollowersEndsOnCatchUpOrTimeout() throws InterruptedException {
    AtomicInteger checks = new AtomicInteger();
    LogPadding.awaitFollowers(() -> checks.incrementAndGet() == 3, Duration.ofMinutes(1));
    assertThat(checks).hasValue(3);
    LogPadding.awaitFollowers(() -> checks.incrementAndGet() < 0, Duration.ZERO);
    assertThat(checks).hasValue(4);
  }

  private static RatisGroup leader(TestCluster cluster) throws IOException {
    String name = cluster.leader();
    return new RatisGroup(cluster.ratis(name), RaftGroupId.valueOf(cluster.settings(name).groupId()));
  }

  @Test
  void followerRejectsRequestToAppendFillerEntries(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      RaftNode follower = cluster.node(cluster.follower());
      assertThatThrownBy(follower::padLog).isInstanceOf(UnavailableException.class).hasMessage(
          "this node is not the leader");
    }
  }

  private static Path group(TestCluster cluster, Path directory, String name) {
    return directory.resolve(name).resolve("raft").resolve(cluster.settings(name).groupId().toString());
  }

  private static boolean logContainsMarker(TestCluster cluster, Path directory, String name) throws IOException {
    while (true) {
      try {
        for (Path file : files(group(cluster, directory, name).resolve("current"))) {
          if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(ERASED)) {
            return true;
          }
        }
        return false;
      } catch (NoSuchFileException _) {
        // Ratis purges and renames segments in the background, so list the directory again.
      }
    }
  }

  private static List<Path> snapshots(TestCluster cluster, Path directory, String name) throws IOException {
    return files(group(cluster, directory, name).resolve("sm"));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
