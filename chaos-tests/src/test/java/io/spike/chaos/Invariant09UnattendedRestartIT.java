package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.chaos.load.PutLoad;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** After kill -9 of all Nexus processes, starting them is enough to recover. */
@ExtendWith(SharedCluster.class)
@Tag("core")
class Invariant09UnattendedRestartIT {

  private static final List<String> NODES = List.of("nexus-1", "nexus-2", "nexus-3");
  /** Without a pause, the load would slow down the starting nodes. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  @Test
  void killedNodesUnsealAndKeepAcknowledgedWrites(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      PutLoad load = PutLoad.start(client.spike(), "chaos/restart/", 8, PAUSE);
      try (load) {
        await().atMost(Duration.ofSeconds(30)).until(() -> load.count() > 500);
        NODES.forEach(cluster::kill);
        cluster.start(NODES);
        long before = load.count();
        await().atMost(Duration.ofSeconds(60)).until(() -> load.count() > before + 100);
      }
      HealthChecks.awaitHealthy(client.spike());
      assertThat(load.count()).isGreaterThan(600);
      load.verify();
      Evidence
          .report("all Nexus nodes killed and started: %d puts acknowledged, each stored once, unsealed automatically;"
              + " %d ms without an acknowledgement", load.count(), load.longestGap(Long.MIN_VALUE).toMillis());
    }
  }
}
