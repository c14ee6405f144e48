package io.spike.bench;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterNode;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Checks that all nodes of a cluster are healthy. */
final class ClusterHealth {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  /** Allowed lag in Raft entries; under load, followers always lag a little. */
  private static final long MAX_LAG = 50;

  private ClusterHealth() {}

  /** Waits until every node is an unsealed leader or follower with little lag; throws on timeout. */
  static void await(SpikeClient client) throws BenchException, InterruptedException {
    await("all nodes are healthy", () -> isHealthy(client));
  }

  /** Waits until {@code condition} holds; throws on timeout. */
  static void await(String what, BooleanSupplier condition) throws BenchException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end)
        throw new BenchException("timed out after " + TIMEOUT.toSeconds() + " s waiting until " + what);
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static boolean isHealthy(SpikeClient client) {
    try {
      ClusterAnswer response = client.cluster();
      return response.leader() != null && response.nodes().stream().allMatch(ClusterHealth::isServing);
    } catch (SpikeException _) {
      // A lasting failure is reported by the timeout.
      return false;
    }
  }

  private static boolean isServing(ClusterNode node) {
    boolean member = node.role() == NodeRole.LEADER || node.role() == NodeRole.FOLLOWER;
    return member && node.seal() == SealState.UNSEALED && node.lag() >= 0 && node.lag() <= MAX_LAG;
  }
}
