package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.util.List;

/** Faults of the Keepers, the servers that hold the root key's shards in memory and so let nodes unseal. */
final class KeeperFaults {

  private KeeperFaults() {}

  /** The node must unseal from the remaining two. */
  static void restartNodeWithoutOneKeeper(FaultInjection step) throws IOException, InterruptedException {
    Server keeper = step.pickTarget(step.cluster().keepers());
    keeper.kill();
    Server node = step.leaderOrFollower();
    node.kill();
    step.cluster().start(node);
    step.awaitServing(node);
    step.cluster().start(keeper);
  }

  /** The leader restarts meanwhile, and stays sealed until the next leader has refilled the Keepers. */
  static void killAllKeepers(FaultInjection step) throws IOException, InterruptedException {
    List<Server> keepers = step.cluster().keepers();
    Parallel.forEach(keepers, Server::kill);
    Server leader = step.leader();
    leader.kill();
    step.cluster().start(leader);
    step.holdFault();
    step.cluster().start(keepers);
  }

  /** Every machine loses power, so only the recovery shards can unseal the cluster. */
  static void totalOutage(FaultInjection step) throws IOException, InterruptedException {
    step.markAsOutage();
    DiskFaults.cutPower(step, step.cluster().nodes());
    Parallel.forEach(step.cluster().keepers(), Server::kill);
    step.cluster().start(step.cluster().keepers());
    step.cluster().start(step.cluster().nodes());
    step.operator().unsealWithRecoveryShards();
  }
}
