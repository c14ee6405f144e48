package io.spike.chaos.fault;

import io.spike.chaos.cluster.HangingLookups;
import io.spike.chaos.cluster.Network;
import io.spike.chaos.cluster.PacketDelay;
import io.spike.chaos.cluster.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Network faults: partitions, packet loss and delay, hanging DNS, and a node that changes its address. */
final class NetworkFaults {

  private static final int FLAPS = 3;
  private static final Duration DNS_CACHE_EXPIRY = Duration.ofSeconds(4);

  private NetworkFaults() {}

  static void isolate(FaultInjection injection, Server node) throws IOException, InterruptedException {
    injection.cluster().network().partition(node, injection.cluster().nodesOtherThan(node));
    holdAndHeal(injection);
  }

  /** No node can resolve a name while this one is isolated, or while it rejoins. */
  static void isolateWithoutDns(FaultInjection injection, Server node) throws IOException, InterruptedException {
    List<HangingLookups> lookups = new ArrayList<>();
    boolean hung = false;
    try {
      for (Server server : injection.cluster().nodes()) {
        lookups.add(new HangingLookups(server));
      }
      Thread.sleep(DNS_CACHE_EXPIRY);
      isolate(injection, node);
      injection.awaitServing(node);
    } finally {
      for (HangingLookups lookup : lookups) {
        hung |= lookup.end();
      }
    }
    FaultInjection.requireEffect(hung, "no lookup hung");
  }

  static void blackHoleClients(FaultInjection injection, Server node) throws IOException, InterruptedException {
    injection.cluster().network().partitionFromClients(node);
    injection.holdFaultForHealthCheck();
    heal(injection);
  }

  /** The leader and one follower cannot reach each other; the third node reaches both. */
  static void partitionLeaderFromOneFollower(FaultInjection injection) throws IOException, InterruptedException {
    Server leader = injection.leader();
    injection.cluster().network().partition(leader,
        List.of(injection.pickTarget(injection.cluster().nodesOtherThan(leader))));
    holdAndHeal(injection);
  }

  static void oneWayFromLeader(FaultInjection injection) throws IOException, InterruptedException {
    Server leader = injection.leader();
    injection.cluster().network().blockOneWay(List.of(leader), injection.cluster().nodesOtherThan(leader));
    holdAndHeal(injection);
  }

  static void oneWayToLeader(FaultInjection injection) throws IOException, InterruptedException {
    Server leader = injection.leader();
    injection.cluster().network().blockOneWay(injection.cluster().nodesOtherThan(leader), List.of(leader));
    holdAndHeal(injection);
  }

  /** Isolates the first leader repeatedly, for periods on both sides of the election timeout. */
  static void flap(FaultInjection injection) throws IOException, InterruptedException {
    Server node = injection.leader();
    Network network = injection.cluster().network();
    long dropped = 0;
    for (int flap = 0; flap < FLAPS; flap++) {
      network.partition(node, injection.cluster().nodesOtherThan(node));
      injection.markInForce();
      Thread.sleep(injection.random().nextInt(500, 3500));
      dropped += network.heal();
      Thread.sleep(injection.random().nextInt(200, 1000));
    }
    FaultInjection.requireEffect(dropped > 0, "no packet was dropped");
  }

  static void losePackets(FaultInjection injection) throws IOException, InterruptedException {
    int percent = injection.random().nextInt(5, 26);
    injection.addDetail(percent + "%");
    injection.cluster().network().dropRandomPackets(injection.cluster().nodes(), percent);
    holdAndHeal(injection);
  }

  static void delayPackets(FaultInjection injection) throws IOException, InterruptedException {
    Duration mean = Duration.ofMillis(injection.random().nextInt(20, 200));
    injection.addDetail(mean.toMillis() + " ms");
    PacketDelay delay = new PacketDelay(injection.cluster().nodes(), mean, injection.random().nextLong());
    injection.holdFault();
    FaultInjection.requireEffect(delay.stop() > 0, "no packet was delayed");
  }

  /** The host disappears without closing its connections, and returns with its disk at another address. */
  static void restartAtNewAddress(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.unplug();
    node.kill();
    injection.holdFault();
    injection.cluster().assignNewAddress(node);
    injection.cluster().start(node);
  }

  private static void holdAndHeal(FaultInjection injection) throws IOException, InterruptedException {
    injection.holdFault();
    heal(injection);
  }

  private static void heal(FaultInjection injection) throws IOException, InterruptedException {
    FaultInjection.requireEffect(injection.cluster().network().heal() > 0, "no packet was dropped");
  }
}
