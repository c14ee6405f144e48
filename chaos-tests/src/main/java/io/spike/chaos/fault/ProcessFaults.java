package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.util.List;

/** Faults that kill, stop or pause a node's process. */
final class ProcessFaults {

  private ProcessFaults() {}

  static void kill(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.kill();
    injection.holdFault();
    injection.cluster().start(node);
  }

  static void killAll(FaultInjection injection) throws IOException, InterruptedException {
    injection.markAsOutage();
    List<Server> nodes = injection.cluster().nodes();
    Parallel.forEach(nodes, Server::kill);
    injection.cluster().start(nodes);
  }

  static void stopLeader(FaultInjection injection) throws IOException, InterruptedException {
    Server leader = injection.leader();
    leader.stop();
    injection.cluster().start(leader);
  }

  static void pause(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.signal("STOP");
    injection.holdFault();
    FaultInjection.requireEffect(!injection.environment().monitor().isServing(node),
        node + " responded while it was paused");
    node.signal("CONT");
  }
}
