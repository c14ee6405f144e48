package io.spike.raft.stall;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.TestCluster;
import io.spike.raft.model.Stall;
import io.spike.testkit.process.FreezableDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stalls below the server. Its {@code HangingDiskIT} covers what clients see. */
@Tag("faults")
@Tag("nightly")
class StallIT {

  @Test
  void leaderWhoseStoreHangsIsReplaced(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> TestCluster.stableLeader(settings).withStallTimeout(Duration.ofSeconds(1)))) {
      cluster.write(cluster.leader(), "first");
      String leader = cluster.leader();
      String other = cluster.follower();
      CompletableFuture<Boolean> resumed = new CompletableFuture<>();
      cluster.replica(leader).afterDecision(resumed::join);
      try {
        cluster.write(other, "hangs");
        assertThat(cluster.write(other, "next")).isEqualTo(3);
        assertThat(cluster.node(leader).stall().map(Stall::component)).contains("the store");
      } finally {
        resumed.complete(true);
      }
      TestCluster.await("the node returns", () -> cluster.node(leader).stall().isEmpty());
      assertThat(cluster.read(leader)).isEqualTo(3);
    }
  }

  /** To {@code StuckFollowerDetector}, this looks like a stuck append. */
  @Test
  void lastNodeDoesNotExitWhileItsDiskHangs(@TempDir Path directory) throws Exception {
    try (FreezableDisk disk = FreezableDisk.mountAt(directory.resolve("node-3"));
        TestCluster cluster = TestCluster.started(directory, TestCluster::stableLeader)) {
      if (!cluster.leader().equals("node-1")) {
        cluster.node(cluster.leader()).transferLeadership("node-1", TestCluster.TIMEOUT).join();
      }
      cluster.write("node-1", "first");
      cluster.awaitEqual(1);
      cluster.kill("node-2");
      RaftServer.Division follower = cluster.ratis("node-3")
          .getDivision(RaftGroupId.valueOf(cluster.settings("node-3").groupId()));
      try (var _ = disk.freeze()) {
        CompletableFuture<byte[]> write = cluster.submit("node-1", "hangs", 32);
        TestCluster.await("the follower stalls", () -> cluster.node("node-3").stall().isPresent());
        cluster.kill("node-1");
        Awaitility.await().atMost(Duration.ofMinutes(2))
            .until(() -> cluster.node("node-3").stall().orElseThrow().duration().toSeconds() > 48);

        assertThat(follower.getInfo().getRoleInfoProto().getFollowerInfo().getOutstandingOp()).isPositive();
        assertThat(write).as("not acknowledged without the follower's fsync").isCompletedExceptionally();
        assertThat(cluster.halts()).isEmpty();
      }
    }
  }
}
