package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fault test steps that perform the rolling upgrade of docs/install.md on a cluster that started with a released build.
 */
final class Upgrades {

  private static final String FEATURE_LEVEL_RAISED_EVENT = "FeatureLevelRaised";

  private Upgrades() {}

  static void upgradeNode(FaultInjection step) throws IOException, InterruptedException {
    List<Server> oldVersionNodes = nodes(step, false);
    long start = step.operator().readLog(FEATURE_LEVEL_RAISED_EVENT, 1).path("newest").asLong();
    restart(step, step.pickTarget(oldVersionNodes), step.environment().launcher());
    if (oldVersionNodes.size() == 1) {
      Await.until("the feature level has been raised",
          () -> !step.operator().readLog(FEATURE_LEVEL_RAISED_EVENT, start).path("entries").isEmpty());
    }
  }

  static void rollBackNode(FaultInjection step) throws IOException, InterruptedException {
    restart(step, step.pickTarget(nodes(step, true)), nodes(step, false).getFirst().launcher());
  }

  static void upgradeKeepers(FaultInjection step) throws IOException, InterruptedException {
    for (Server keeper : step.cluster().keepers()) {
      restart(step, keeper, step.environment().launcher());
      Await.until(keeper + " holds its shard", () -> step.environment().monitor().isReady(keeper));
    }
  }

  private static List<Server> nodes(FaultInjection step, boolean upgraded) {
    return step.cluster().nodes().stream()
        .filter(node -> node.launcher().equals(step.environment().launcher()) == upgraded).toList();
  }

  private static void restart(FaultInjection step, Server server, Path launcher)
      throws IOException, InterruptedException {
    server.stop();
    server.setLauncher(launcher);
    step.cluster().start(server);
  }
}
