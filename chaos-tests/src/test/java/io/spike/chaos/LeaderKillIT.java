package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.chaos.load.PutLoad;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** kill -9 of the leader under load. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class LeaderKillIT {

  private static final int CALLERS = 8;
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final Duration RECOVERY = Duration.ofSeconds(30);
  private static final int WRITES_AFTER = 100;

  @Test
  void leaderKillKeepsAcknowledgedPutsExactlyOnce(ProcessCluster cluster) throws Exception {
    List<Duration> gaps = new ArrayList<>();
    try (ProcessCluster.Client client = cluster.client()) {
      PutLoad load = PutLoad.start(client.spike(), "chaos/kill/", CALLERS, PAUSE);
      try (load) {
        for (int i = 0; i < Scale.KILLS; i++) {
          gaps.add(killLeader(cluster, client, load));
        }
      }
      assertThat(load.failures()).isEmpty();
      assertThat(load.count()).isGreaterThan((long) WRITES_AFTER * Scale.KILLS);
      load.verify();
      report(load, gaps);
    }
  }

  /** Kills the leader, waits for writes to resume, restarts it, and waits until it has caught up. */
  private static Duration killLeader(ProcessCluster cluster, ProcessCluster.Client client, PutLoad load) {
    HealthChecks.awaitHealthy(client.spike());
    await().atMost(RECOVERY).until(() -> load.count() > 0);
    long before = System.nanoTime();
    String killed = cluster.kill("leader");
    long acknowledged = load.count();
    await().atMost(RECOVERY).until(() -> load.count() > acknowledged + WRITES_AFTER);
    Duration gap = load.longestGap(before);
    cluster.start(killed);
    HealthChecks.awaitHealthy(client.spike());
    return gap;
  }

  private static void report(PutLoad load, List<Duration> gaps) {
    List<Long> sorted = gaps.stream().map(Duration::toMillis).sorted().toList();
    Evidence.report("leader killed %d times under load: %d puts acknowledged, each stored once; ms until the next"
        + " acknowledged write: median %d, longest %d, each %s", gaps.size(), load.count(),
        sorted.get(sorted.size() / 2), sorted.getLast(), gaps.stream().map(Duration::toMillis).toList());
  }
}
