package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ClusterProblem;
import io.spike.chaos.load.PutLoad;
import io.spike.testkit.process.FreezableDisk;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the Java client sees of real processes while the leader's file system is frozen. */
@Tag("faults")
@Tag("nightly")
class HangingLeaderDiskIT {

  private static final String NODE = "nexus-1";
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Test
  void noWriteFailsOrIsLost(@TempDir Path directory) throws Exception {
    Path home = directory.resolve("cluster");
    ProcessCluster.start(home).close();
    try (FreezableDisk disk = FreezableDisk.mountWithContent(home.resolve(NODE))) {
      try (ProcessCluster cluster = ProcessCluster.start(home); ProcessCluster.Client client = cluster.client()) {
        HealthChecks.awaitHealthy(client.spike());
        if (!NODE.equals(client.spike().cluster().leader())) {
          client.spike().members().lead(NODE);
        }
        PutLoad load = PutLoad.start(client.spike(), "chaos/hanging/", 4, Duration.ofMillis(50));
        try (load) {
          awaitWrites(load, 50);
          long start = System.nanoTime();
          try (var _ = disk.freeze()) {
            awaitWrites(load, 100);
            Awaitility.await().atMost(TIMEOUT).untilAsserted(() -> assertThat(client.spike().cluster().problems())
                .extracting(ClusterProblem::code).contains("storage-stalled"));
          }
          HealthChecks.awaitHealthy(client.spike());
          Evidence.report("the leader's disk hung: longest time without an acknowledged put %d ms",
              load.longestGap(start).toMillis());
        }
        assertThat(load.failures()).isEmpty();
        try (ProcessCluster.Client formerLeader = cluster.client(NODE)) {
          load.verify(formerLeader.spike());
        }
      }
    }
  }

  private static void awaitWrites(PutLoad load, int count) {
    long expected = load.count() + count;
    Awaitility.await().atMost(TIMEOUT).until(() -> load.count() >= expected);
  }
}
