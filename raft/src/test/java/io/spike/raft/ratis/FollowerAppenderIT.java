package io.spike.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class FollowerAppenderIT {

  /** The heartbeat interval is half the election timeout, here far longer than the test waits. */
  @Test
  void followersApplyLastWriteWithoutHeartbeat(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withElection(Duration.ofMinutes(10), Duration.ofMinutes(20)))) {
      String leader = cluster.leader();
      for (int writes = 1; writes <= 20; writes++) {
        cluster.write(leader, "write-" + writes);
        cluster.awaitEqual(writes);
      }
      long committed = cluster.node(leader).status().commitIndex();
      assertThat(cluster.read(cluster.follower())).isEqualTo(20);
      assertThat(cluster.node(leader).status().commitIndex()).isEqualTo(committed);
    }
  }

  @Test
  @Tag("nightly")
  void replicationResumesAfterSilentConnectionLoss(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      String follower = cluster.follower();
      cluster.write(leader, "before");
      cluster.awaitEqual(1);
      cluster.link(leader, follower).abandonConnections();
      cluster.write(leader, "after");
      cluster.awaitEqual(2);
      assertThat(cluster.replica(follower).requests()).containsExactly("before", "after");
    }
  }
}
