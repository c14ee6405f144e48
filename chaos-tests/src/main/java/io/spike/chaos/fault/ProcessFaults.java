package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.util.List;

/** Faults that kill, stop or pause a node's process. */
final class ProcessFaults {

  private ProcessFaults() {}

  static void kill(FaultInjection step, Server node) throws IOException, InterruptedException {
    node.kill();
    step.holdFault();
    step.cluster().start(node);
  }

  static void killAll(FaultInjection step) throws IOException, InterruptedException {
    step.markAsOutage();
    List<Server> nodes = step.cluster().nodes();
    Parallel.forEach(nodes, Server::kill);
    step.cluster().start(nodes);
  }

  static void stopLeader(FaultInjection step) throws IOException, InterruptedException {
    Server leader = step.leader();
    leader.stop();
    step.cluster().start(leader);
  }

  static void pause(FaultInjection step, Server node) throws IOException, InterruptedException {
    node.signal("STOP");
    step.holdFault();
    FaultInjection.requireEffect(!step.environment().monitor().isServing(node),
        node + " responded while it was paused");
    node.signal("CONT");
  }
}
