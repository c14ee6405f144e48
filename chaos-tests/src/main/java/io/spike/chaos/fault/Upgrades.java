package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Fault test steps that perform the rolling upgrade of docs/operations/upgrade.md on a cluster that started with a released build.
 */
final class Upgrades {

  private static final String FEATURE_LEVEL_RAISED_EVENT = "FeatureLevelRaised";

  private Upgrades() {}

  static void upgradeNode(FaultInjection injection) throws IOException, InterruptedException {
    List<Server> oldVersionNodes = nodes(injection, false);
    long start = injection.operator().readLog(FEATURE_LEVEL_RAISED_EVENT, 1).path("newest").asLong();
    restart(injection, injection.pickTarget(oldVersionNodes), injection.environment().launcher());
    if (oldVersionNodes.size() == 1) {
      Await.until("the feature level has been raised",
          () -> !injection.operator().readLog(FEATURE_LEVEL_RAISED_EVENT, start).path("entries").isEmpty());
    }
  }

  static void rollBackNode(FaultInjection injection) throws IOException, InterruptedException {
    restart(injection, injection.pickTarget(nodes(injection, true)), nodes(injection, false).getFirst().launcher());
  }

  static void upgradeKeepers(FaultInjection injection) throws IOException, InterruptedException {
    for (Server keeper : injection.cluster().keepers()) {
      restart(injection, keeper, injection.environment().launcher());
      Await.until(keeper + " holds its shard", () -> injection.environment().monitor().isReady(keeper));
    }
  }

  private static List<Server> nodes(FaultInjection injection, boolean upgraded) {
    return injection.cluster().nodes().stream()
        .filter(node -> node.launcher().equals(injection.environment().launcher()) == upgraded).toList();
  }

  private static void restart(FaultInjection injection, Server server, Path launcher)
      throws IOException, InterruptedException {
    server.stop();
    server.setLauncher(launcher);
    injection.cluster().start(server);
  }
}
