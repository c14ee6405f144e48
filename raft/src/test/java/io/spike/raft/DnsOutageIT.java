package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.HangingDns;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@Tag("nightly")
@Timeout(200)
class DnsOutageIT {

  static final class Scenario {

    private Scenario() {}

    static void main(String[] arguments) throws Exception {
      try (TestCluster cluster = new TestCluster(Path.of(arguments[0]), Duration.ofHours(1), settings -> settings)) {
        cluster.withHost(HangingDns.HOST).startAll();
        cluster.write(cluster.leader(), "before");
        cluster.awaitEqual(1);
        HangingDns.hang();

        // The second election needs the node that returned from the first outage, and so new connections.
        for (int outage = 1; outage <= 2; outage++) {
          String old = cluster.leader();
          cluster.reject(old);
          String next = cluster.leaderAmong(cluster.names().stream().filter(name -> !name.equals(old)).toList());
          assertThat(cluster.write(next, "outage-" + outage)).isEqualTo(1 + outage);
          cluster.heal();
          cluster.awaitEqual(1 + outage);
        }
      }
      System.exit(0);
    }
  }

  @Test
  void nodesFailOverAndRejoinWhileLookupsHang(@TempDir Path directory) throws Exception {
    HangingDns.run(Scenario.class, directory);
  }
}
