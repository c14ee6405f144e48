package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.util.List;

/** Faults of the Keepers, the servers that hold the root key's shards in memory and so let nodes unseal. */
final class KeeperFaults {

  private KeeperFaults() {}

  /** The node must unseal from the remaining two. */
  static void restartNodeWithoutOneKeeper(FaultInjection injection) throws IOException, InterruptedException {
    Server keeper = injection.pickTarget(injection.cluster().keepers());
    keeper.kill();
    Server node = injection.leaderOrFollower();
    node.kill();
    injection.cluster().start(node);
    injection.awaitServing(node);
    injection.cluster().start(keeper);
  }

  /** The leader restarts meanwhile, and stays sealed until the next leader has refilled the Keepers. */
  static void killAllKeepers(FaultInjection injection) throws IOException, InterruptedException {
    List<Server> keepers = injection.cluster().keepers();
    Parallel.forEach(keepers, Server::kill);
    Server leader = injection.leader();
    leader.kill();
    injection.cluster().start(leader);
    injection.holdFault();
    injection.cluster().start(keepers);
  }

  /** Every machine loses power, so only the recovery shards can unseal the cluster. */
  static void totalOutage(FaultInjection injection) throws IOException, InterruptedException {
    injection.markAsOutage();
    DiskFaults.cutPower(injection, injection.cluster().nodes());
    Parallel.forEach(injection.cluster().keepers(), Server::kill);
    injection.cluster().start(injection.cluster().keepers());
    injection.cluster().start(injection.cluster().nodes());
    injection.operator().unsealWithRecoveryShards();
  }
}
