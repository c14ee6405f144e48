package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class HaltIT {

  @Test
  void applyFailureHaltsOnlyThatNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.replica(name).failWith(new IllegalStateException("head and entry disagree"));
      cluster.write(cluster.leader(), "poison");
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !cluster.halts().isEmpty());
      assertThat(cluster.halts()).hasSize(1).first().asString().startsWith(name)
          .contains("could not be applied", directory.resolve(name).toString(), "head and entry disagree");
    }
  }

  @Test
  void leaderDoesNotAcknowledgeWriteThatItFailsToApply(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.leader();
      cluster.replica(name).failWith(new IllegalStateException("no such head"));
      var write = cluster.submit(name, "poison", 30);
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !cluster.halts().isEmpty());
      assertThat(write).isNotCompleted();
      cluster.kill(name);
      assertThat(cluster.write(cluster.leader(), "poison")).isEqualTo(1);
    }
  }

  @Test
  void logWriteFailureHaltsNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory, settings -> settings.withSegmentBytes(64 << 10))) {
      String name = cluster.follower();
      // One rename, because a recursive delete races with the files that the running node creates.
      Files.move(directory.resolve(name).resolve("raft").resolve(cluster.settings(name).groupId().toString()),
          directory.resolve("lost"));
      // Ratis eventually needs a new file in the missing directory.
      for (int i = 0; i < 100; i++) {
        cluster.submit(cluster.leader(), "r" + i, 3000).join();
      }
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !cluster.halts().isEmpty());
      assertThat(cluster.halts().getFirst()).startsWith(name).contains(directory.resolve(name).toString());
    }
  }

  @Test
  void unexpectedRatisShutdownHaltsNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.node(name).ratis().close();
      // The node first checks with its peers whether it was removed.
      Awaitility.await().until(() -> !cluster.halts().isEmpty());
      assertThat(cluster.halts()).first().asString().startsWith(name).contains("shut down");
    }
  }

  @Test
  void closeDuringRatisShutdownReportsNoStoreFailure(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      String name = cluster.follower();
      CompletableFuture<Boolean> applying = new CompletableFuture<>();
      CompletableFuture<Boolean> resume = new CompletableFuture<Boolean>().completeOnTimeout(true, 30,
          TimeUnit.SECONDS);
      cluster.replica(name).beforeDecision(() -> {
        applying.complete(true);
        resume.join();
      });
      cluster.write(cluster.leader(), "in progress");
      cluster.write(cluster.leader(), "queued");
      assertThat(applying).succeedsWithin(TestCluster.TIMEOUT);
      RaftServer ratis = cluster.ratis(name);
      Future<Boolean> shutdown = threads.submit(() -> {
        ratis.close();
        return true;
      });
      TestCluster.await("Ratis is shutting down", () -> ratis.getLifeCycleState().isClosingOrClosed());

      // Closing waits for the entry in progress, so a timer must release it.
      CompletableFuture<Boolean> released = resume.completeOnTimeout(true, 500, TimeUnit.MILLISECONDS);
      cluster.kill(name);
      released.join();
      shutdown.get();
      assertThat(cluster.halts()).noneMatch(halt -> halt.contains("could not be applied"));
    }
  }
}
