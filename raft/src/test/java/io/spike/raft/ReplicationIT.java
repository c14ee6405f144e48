package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.write.Batcher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class ReplicationIT {

  @Test
  void writesAndReadsWorkOnEveryNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      int written = 0;
      for (int round = 0; round < 5; round++) {
        for (String node : cluster.names()) {
          assertThat(cluster.write(node, "r" + written)).isEqualTo(++written);
          for (String reader : cluster.names()) {
            assertThat(cluster.read(reader)).isEqualTo(written);
          }
        }
      }
    }
  }

  @Test
  void killedLeaderIsReplacedAndCatchesUp(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String first = cluster.leader();
      cluster.write(first, "before");
      cluster.kill(first);
      String second = cluster.leader();
      assertThat(cluster.write(second, "during")).isEqualTo(2);
      cluster.start(first);
      assertThat(cluster.read(first)).isEqualTo(2);
      assertThat(cluster.replica(first).requests()).containsExactly("before", "during");
    }
  }

  @Test
  void acknowledgedWritesSurviveFullRestart(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      List<CompletableFuture<byte[]>> writes = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        writes.add(cluster.submit(cluster.names().get(i % 3), "r" + i, 100));
      }
      writes.forEach(CompletableFuture::join);
      cluster.names().forEach(cluster::kill);
      for (String name : cluster.names()) {
        cluster.start(name);
      }
      for (String name : cluster.names()) {
        assertThat(cluster.read(name)).isEqualTo(300);
      }
      assertThat(cluster.halts()).as("closing does not halt a node").isEmpty();
    }
  }

  @Test
  void retryThroughAnotherNodeIsDeduplicated(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      int first = cluster.write(cluster.names().get(0), "same");
      cluster.write(cluster.names().get(1), "other");
      assertThat(cluster.write(cluster.names().get(2), "same")).isEqualTo(first);
      for (String name : cluster.names()) {
        assertThat(cluster.read(name)).isEqualTo(2);
        assertThat(cluster.replica(name).arrivals("same")).isEqualTo(2);
      }
    }
  }

  @Test
  void concurrentWritesAreBatchedIntoFewerRaftEntries(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      List<CompletableFuture<byte[]>> writes = new ArrayList<>();
      for (int i = 0; i < 2000; i++) {
        writes.add(cluster.submit(leader, "r" + i, 256));
      }
      writes.forEach(CompletableFuture::join);
      // The submission order is kept, regardless of batching.
      List<Integer> ordinals = writes.stream().map(CompletableFuture::join).map(TestCluster::ordinal).toList();
      assertThat(ordinals).isSorted();
      assertThat(cluster.replica(leader).batchSizes().size()).isLessThan(500);
      assertThat(cluster.replica(leader).batchSizes()).allMatch(size -> size <= Batcher.MAX_PROPOSALS);
    }
  }

  @Test
  void writeIsAcknowledgedBeforeLocalStoreCommitButReadWaitsForIt(@TempDir Path directory) throws IOException {
    // Only a leader acknowledges early, so leadership must not change on a busy machine.
    try (TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader)) {
      String leader = cluster.leader();
      int ordinal = cluster.write(leader, "before");
      CompletableFuture<Boolean> written = CompletableFuture.completedFuture(true);
      // Occasionally Ratis applies an entry before it knows the request, and the response then waits for the store.
      for (int attempt = 0; attempt < 5 && written.isDone(); attempt++) {
        CompletableFuture<Boolean> writing = new CompletableFuture<Boolean>().completeOnTimeout(true, 10,
            TimeUnit.SECONDS);
        // The hook must not catch the previous write, which may still be in progress.
        cluster.read(leader);
        cluster.replica(leader).afterDecision(writing::join);
        assertThat(cluster.write(leader, "early-" + attempt)).isEqualTo(++ordinal);
        written = writing;
      }
      assertThat(written).isNotDone();
      CompletableFuture<?> read = cluster.node(leader).confirmRead(TestCluster.soon());
      assertThatThrownBy(() -> read.get(200, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
      assertThat(cluster.read(cluster.follower())).as("read on a follower, whose store has committed")
          .isEqualTo(ordinal);
      written.complete(true);
      read.join();
      assertThat(cluster.replica(leader).size()).isEqualTo(ordinal);
    }
  }

  @Test
  void leaderReadIsNotOlderThanFollowerRead(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withElection(Duration.ofSeconds(2), Duration.ofSeconds(4)))) {
      String leader = cluster.leader();
      String follower = cluster.follower();
      cluster.write(leader, "before");
      CompletableFuture<Boolean> apply = new CompletableFuture<Boolean>().completeOnTimeout(true, 20, TimeUnit.SECONDS);
      cluster.replica(leader).beforeDecision(apply::join);
      CompletableFuture<byte[]> write = cluster.submit(leader, "committed", 20);
      await().atMost(Duration.ofSeconds(15)).until(() -> cluster.read(follower) == 2);

      CompletableFuture<?> read = cluster.node(leader).confirmRead(TestCluster.soon());

      assertThatThrownBy(() -> read.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
      apply.complete(true);
      read.join();
      assertThat(cluster.replica(leader).size()).isEqualTo(2);
      write.join();
    }
  }

  @Test
  void oversizedProposalIsRejected(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      for (String name : cluster.names()) {
        assertThatThrownBy(() -> cluster.submit(name, "large", Batcher.MAX_PROPOSAL_BYTES + 1).join())
            .hasCauseInstanceOf(UnavailableException.class).hasMessageContaining("larger than");
      }
      assertThat(cluster.submit(cluster.follower(), "fits", Batcher.MAX_PROPOSAL_BYTES).join()).isNotEmpty();
    }
  }

  @Test
  void waitForFutureIndexTimesOutOnIdleNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      var applied = cluster.node(cluster.follower()).awaitApplied(1_000_000, Instant.now().plusMillis(200));
      assertThatThrownBy(() -> applied.get(1, TimeUnit.MINUTES)).cause().isInstanceOfSatisfying(
          UnavailableException.class, e -> assertThat(e.reason()).isEqualTo(UnavailableException.Reason.LAGGING));
    }
  }

  @Test
  void writeWithoutQuorumTimesOutWithUnknownOutcome(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      cluster.isolate(leader);
      CompletableFuture<byte[]> write = cluster.node(leader).submit(FileReplica.request("lost", 20),
          Instant.now().plusMillis(500));
      assertThatThrownBy(write::join).isInstanceOf(CompletionException.class).cause()
          .isInstanceOfSatisfying(UnavailableException.class, e -> {
            assertThat(e.outcomeUnknown()).isTrue();
            assertThat(e.reason()).isEqualTo(UnavailableException.Reason.UNKNOWN_OUTCOME);
          });
    }
  }

  @Test
  void peerStatusShowsUnreachableNodes(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      String gone = cluster.follower();
      cluster.kill(gone);
      List<PeerReport> reports = cluster.node(leader).collectPeerReports(Duration.ofSeconds(2)).join();
      assertThat(reports).extracting(PeerReport::id).containsExactlyElementsOf(cluster.names());
      for (PeerReport report : reports) {
        assertThat(report.reachable()).isEqualTo(!report.id().equals(gone));
        if (report.reachable()) {
          assertThat(new String(report.status(), StandardCharsets.UTF_8)).isEqualTo(report.id());
          assertThat(report.role()).isEqualTo(report.id().equals(leader) ? Role.LEADER : Role.FOLLOWER);
          assertThat(Duration.between(Instant.ofEpochSecond(0, report.clockNanos()), Instant.now()))
              .isLessThan(Duration.ofMinutes(1));
        }
      }
    }
  }

  @Test
  void closeFailsPendingRequests(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      RaftNode node = cluster.node(leader);
      cluster.names().stream().filter(name -> !name.equals(leader)).forEach(cluster::kill);
      CompletableFuture<byte[]> write = cluster.submit(leader, "waits", 20);
      CompletableFuture<?> applied = node.awaitApplied(1_000_000, TestCluster.soon());
      cluster.kill(leader);
      assertThatThrownBy(() -> write.get(30, java.util.concurrent.TimeUnit.SECONDS))
          .hasCauseInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> applied.get(30, java.util.concurrent.TimeUnit.SECONDS))
          .hasCauseInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> node.submit(FileReplica.request("late", 20), TestCluster.soon())
          .get(30, java.util.concurrent.TimeUnit.SECONDS)).hasCauseInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> node.confirmRead(TestCluster.soon()).get(30, java.util.concurrent.TimeUnit.SECONDS))
          .hasCauseInstanceOf(UnavailableException.class);
    }
  }
}
