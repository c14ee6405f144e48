package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterNode;
import io.spike.api.MemberDetails;
import io.spike.api.SealState;
import io.spike.chaos.load.PutLoad;
import io.spike.client.SpikeClient;
import io.spike.testkit.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Grows a cluster from one node to five and restarts each node, under continuous writes. */
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "takes minutes: part of scripts/nightly.sh")
@Tag("faults")
class ClusterScaleUpIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final int NODES = 5;

  private static void add(ProcessCluster cluster, SpikeClient client, String name) {
    cluster.spike("dev", "add").orFail();
    await(name + " asks to join").atMost(TIMEOUT).until(() -> state(client, name).equals(MemberDetails.ASKING));
    client.members().add(name);
    await(name + " votes").atMost(TIMEOUT).until(() -> state(client, name).equals(MemberDetails.VOTER));
  }

  private static String state(SpikeClient client, String name) {
    return client.members().list().stream().filter(member -> member.name().equals(name)).map(MemberDetails::state)
        .findFirst().orElse("");
  }

  private static boolean isHealthy(ClusterAnswer cluster) {
    return cluster.leader() != null && cluster.nodes().stream()
        .allMatch(node -> node.seal() == SealState.UNSEALED && node.lag() >= 0 && node.lag() < 100);
  }

  /** Restarts a node, and returns the number of elections meanwhile. */
  private static long restart(ProcessCluster cluster, SpikeClient client, String name) {
    long term = client.cluster().term();
    cluster.stop(name);
    cluster.start(name);
    await(name + " is back").atMost(TIMEOUT).until(() -> isHealthy(client.cluster()));
    return client.cluster().term() - term;
  }

  @Test
  void scaleUpAndRollingRestartFailNoWrite(@TempDir Path directory) throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"), "--nodes", "1");
        ProcessCluster.Client client = cluster.client()) {
      SpikeClient spike = client.spike();
      PutLoad load = PutLoad.start(spike, "growth/", 4, PAUSE);
      try (load) {
        for (int i = 2; i <= NODES; i++) {
          add(cluster, spike, "nexus-" + i);
        }
        await("all serve").atMost(TIMEOUT).until(() -> isHealthy(spike.cluster()));
        long grown = load.count();
        List<String> names = spike.cluster().nodes().stream().map(ClusterNode::name).toList();
        assertThat(names).hasSize(NODES);
        StringBuilder changes = new StringBuilder();
        for (String name : names) {
          long changed = restart(cluster, spike, name);
          changes.append(' ').append(name).append('=').append(changed);
          assertThat(changed).as("leader changes while %s was restarted", name).isLessThanOrEqualTo(1);
        }
        Evidence.report("growth to %d nodes: %d puts; restart of all: %d puts, %d failed; leader changes:%s",
            NODES, grown, load.count() - grown, load.failures().size(), changes);
      }
      assertThat(load.failures()).isEmpty();
      load.verify();
    } catch (Exception | AssertionError e) {
      Evidence.saveLogs(ClusterScaleUpIT.class, directory.resolve("cluster"));
      throw e;
    }
  }
}
