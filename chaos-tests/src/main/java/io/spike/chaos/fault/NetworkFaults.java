package io.spike.chaos.fault;

import io.spike.chaos.cluster.Network;
import io.spike.chaos.cluster.PacketDelay;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Network faults: partitions, packet loss and delay, and a node that changes its address. */
final class NetworkFaults {

  private static final int FLAPS = 3;

  private NetworkFaults() {}

  static void isolate(FaultInjection step, Server node) throws IOException, InterruptedException {
    step.cluster().network().partition(node, step.cluster().nodesOtherThan(node));
    holdAndHeal(step);
  }

  /** The leader and one follower cannot reach each other; the third node reaches both. */
  static void partitionLeaderFromOneFollower(FaultInjection step) throws IOException, InterruptedException {
    Server leader = step.leader();
    step.cluster().network().partition(leader, List.of(step.pickTarget(step.cluster().nodesOtherThan(leader))));
    holdAndHeal(step);
  }

  static void oneWayFromLeader(FaultInjection step) throws IOException, InterruptedException {
    Server leader = step.leader();
    step.cluster().network().blockOneWay(List.of(leader), step.cluster().nodesOtherThan(leader));
    holdAndHeal(step);
  }

  static void oneWayToLeader(FaultInjection step) throws IOException, InterruptedException {
    Server leader = step.leader();
    step.cluster().network().blockOneWay(step.cluster().nodesOtherThan(leader), List.of(leader));
    holdAndHeal(step);
  }

  /** Isolates the first leader repeatedly, for periods on both sides of the election timeout. */
  static void flap(FaultInjection step) throws IOException, InterruptedException {
    Server node = step.leader();
    Network network = step.cluster().network();
    long dropped = 0;
    for (int flap = 0; flap < FLAPS; flap++) {
      network.partition(node, step.cluster().nodesOtherThan(node));
      Thread.sleep(step.random().nextInt(500, 3500));
      dropped += network.heal();
      Thread.sleep(step.random().nextInt(200, 1000));
    }
    FaultInjection.requireEffect(dropped > 0, "no packet was dropped");
  }

  static void losePackets(FaultInjection step) throws IOException, InterruptedException {
    int percent = step.random().nextInt(5, 26);
    step.addDetail(percent + "%");
    step.cluster().network().dropRandomPackets(step.cluster().nodes(), percent);
    holdAndHeal(step);
  }

  static void delayPackets(FaultInjection step) throws IOException, InterruptedException {
    Duration mean = Duration.ofMillis(step.random().nextInt(20, 200));
    step.addDetail(mean.toMillis() + " ms");
    PacketDelay delay = new PacketDelay(step.cluster().nodes(), mean, step.random().nextLong());
    step.holdFault();
    FaultInjection.requireEffect(delay.stop() > 0, "no packet was delayed");
  }

  /** The host disappears without closing its connections, and returns with its disk at another address. */
  static void restartAtNewAddress(FaultInjection step, Server node) throws IOException, InterruptedException {
    node.unplug();
    node.kill();
    step.holdFault();
    step.cluster().assignNewAddress(node);
    step.cluster().start(node);
  }

  private static void holdAndHeal(FaultInjection step) throws IOException, InterruptedException {
    step.holdFault();
    FaultInjection.requireEffect(step.cluster().network().heal() > 0, "no packet was dropped");
  }
}
