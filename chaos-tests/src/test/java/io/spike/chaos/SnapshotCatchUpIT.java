package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.chaos.load.PutLoad;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node misses more entries than its peers retain in their Raft logs. */
@Tag("nightly")
class SnapshotCatchUpIT {

  private static final int CALLERS = 64;
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  /** The minimum size of one write in the Raft log. */
  private static final int MIN_BYTES = 256;

  @TempDir
  private Path directory = Path.of("");

  @Test
  void laggingNodeInstallsSnapshotAndServes() throws Exception {
    int segment = Scale.MISSED_WRITES * MIN_BYTES / 4;
    try (
        ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"), "--set",
            "SPIKE_NEXUS_RAFT_SNAPSHOT_ENTRIES=20",
            "--set", "SPIKE_NEXUS_RAFT_KEPT_ENTRIES=5", "--set", "SPIKE_NEXUS_RAFT_SEGMENT_BYTES=" + segment);
        ProcessCluster.Client client = cluster.client()) {
      HealthChecks.awaitHealthy(client.spike());
      String lagging = cluster.kill(HealthChecks.follower(client.spike()));
      int logged = cluster.log(lagging).length();
      PutLoad load = PutLoad.start(client.spike(), "chaos/missed/", CALLERS, Duration.ZERO);
      try (load) {
        await().atMost(TIMEOUT).until(() -> load.count() >= Scale.MISSED_WRITES);
      }
      long from = System.nanoTime();
      cluster.start(lagging);
      HealthChecks.awaitHealthy(client.spike());
      Duration catchUp = Duration.ofNanos(System.nanoTime() - from);
      assertThat(cluster.log(lagging).substring(logged)).contains("installed snapshot");
      assertThat(load.failures()).isEmpty();
      try (ProcessCluster.Client singleNode = cluster.client(lagging)) {
        load.verify(singleNode.spike());
      }
      Evidence.report("%s missed %d writes, installed a snapshot and served after %d ms", lagging, load.count(),
          catchUp.toMillis());
    }
  }
}
