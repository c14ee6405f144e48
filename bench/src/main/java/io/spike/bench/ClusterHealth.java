package io.spike.bench;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterNode;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Whether all nodes of a cluster are at work. */
final class ClusterHealth {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration LOOK = Duration.ofMillis(50);
  /** Raft entries; under load nobody is ever at the same place. */
  private static final long NEAR = 50;

  private ClusterHealth() {}

  /** Waits until every node leads or follows, unsealed and close behind; throws when that takes too long. */
  static void await(SpikeClient client) throws BenchException, InterruptedException {
    await("the cluster is whole", () -> isWhole(client));
  }

  /** Waits until {@code condition} holds; throws when that takes too long. */
  static void await(String what, BooleanSupplier condition) throws BenchException, InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end)
        throw new BenchException("waited " + TIMEOUT.toSeconds() + " s in vain until " + what);
      Thread.sleep(LOOK);
    }
  }

  private static boolean isWhole(SpikeClient client) {
    try {
      ClusterAnswer answer = client.cluster();
      return answer.leader() != null && answer.nodes().stream().allMatch(ClusterHealth::serves);
    } catch (SpikeException _) {
      // It says so itself soon enough.
      return false;
    }
  }

  private static boolean serves(ClusterNode node) {
    boolean member = node.role() == NodeRole.LEADER || node.role() == NodeRole.FOLLOWER;
    return member && node.seal() == SealState.UNSEALED && node.lag() >= 0 && node.lag() <= NEAR;
  }
}
