package io.spike.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * Delays and reorders the packets between servers. They are redirected to a TAP device, queued here and returned to the
 * bridge, because kernels for containers and CI often lack netem.
 */
public final class PacketDelay {

  private static final String DEVICE = "delay0";
  private static final int IDLE_MILLIS = 50;

  private static final class Frame {
    private final long dueNanos;
    private final byte[] bytes;

    Frame(long dueNanos, byte[] bytes) {
      this.dueNanos = dueNanos;
      this.bytes = bytes;
    }
  }

  private final List<String> ports = new ArrayList<>();
  private final Tap tap = new Tap(DEVICE);
  private final Thread forwarder;
  private volatile boolean stopping;
  private long forwardedCount;

  /** Delays each packet by {@code mean}, plus or minus a tenth. */
  public PacketDelay(List<Server> servers, Duration mean, long seed) throws IOException, InterruptedException {
    Shell.runLine("ip link set " + DEVICE + " master " + Network.BRIDGE);
    // The bridge must not conclude that the servers have moved to this port.
    Shell.runLine("bridge link set dev " + DEVICE + " learning off flood off mcast_flood off");
    Shell.runLine("ip link set " + DEVICE + " up");
    forwarder = Thread.ofPlatform().daemon().name(DEVICE).start(() -> forward(mean.toNanos(), new Random(seed)));
    try {
      redirect(servers);
    } catch (IOException e) {
      stop();
      throw e;
    }
  }

  private void redirect(List<Server> servers) throws IOException, InterruptedException {
    for (Server from : servers) {
      String port = from.bridgePort();
      ports.add(port);
      Shell.runLine("tc qdisc add dev " + port + " ingress");
      for (Server to : servers) {
        Shell
            .runLine("tc filter add dev %s ingress protocol ip u32 match ip dst %s action mirred egress redirect dev %s"
                .formatted(port, to.address(), DEVICE));
      }
    }
  }

  private void forward(long mean, Random random) {
    PriorityQueue<Frame> queue = new PriorityQueue<>(Comparator.comparingLong(frame -> frame.dueNanos));
    while (!stopping || !queue.isEmpty()) {
      long wait = queue.isEmpty() ? IDLE_MILLIS : Math.ceilDiv(queue.element().dueNanos - System.nanoTime(), 1_000_000);
      byte[] bytes = tap.read(Math.clamp(wait, 0, IDLE_MILLIS));
      if (bytes.length > 0 && !stopping) {
        queue.add(new Frame(System.nanoTime() + random.nextLong(mean - mean / 10, mean + mean / 10), bytes));
      }
      while (!queue.isEmpty() && queue.element().dueNanos <= System.nanoTime()) {
        forwardedCount += tap.write(queue.remove().bytes) ? 1 : 0;
      }
    }
  }

  /** Ends the delay, and returns the number of packets that were delayed. */
  public long stop() throws IOException, InterruptedException {
    for (String port : ports) {
      // The port of a server that has restarted is gone.
      Shell.run("sh", "-c", "tc qdisc delete dev $0 ingress || ! ip link show $0", port);
    }
    stopping = true;
    forwarder.join();
    tap.close();
    return forwardedCount;
  }
}
