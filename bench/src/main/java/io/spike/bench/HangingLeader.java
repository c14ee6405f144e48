package io.spike.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/**
 * One measurement of the write pause that a hanging leader disk causes. Writes go to each node in turn and do not wait
 * for each other, so the result does not depend on a client's timeout.
 */
final class HangingLeader {
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);
  /** Longer than a node remembers the stall of the previous round. */
  private static final Duration WARM_UP = Duration.ofSeconds(8);

  private final List<KvClient> clients;
  private final NodeDisks disks;
  private long lastAcknowledgementNanos = System.nanoTime();
  private long maxPauseNanos;

  HangingLeader(VaultApiCluster cluster, NodeDisks disks) {
    this.clients = IntStream.range(0, cluster.nodes()).mapToObj(cluster::client).toList();
    this.disks = disks;
  }

  Duration measurePause(Duration hang) throws BenchException, IOException, InterruptedException {
    ClusterHealth.await("all nodes accept writes", () -> clients.stream().allMatch(client -> put(client, 0)));
    try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      write(writers, WARM_UP);
      int leader = IntStream.range(0, clients.size()).filter(this::isLeader).findFirst()
          .orElseThrow(() -> new BenchException("no node is the leader"));
      takeMaxPause();
      disks.freeze(leader);
      try {
        write(writers, hang);
      } finally {
        disks.thaw();
      }
      ClusterHealth.await("writes resume", () -> clients.stream().anyMatch(client -> put(client, 0)));
      return takeMaxPause();
    } finally {
      clients.forEach(KvClient::disconnect);
    }
  }

  private void write(ExecutorService writers, Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    for (int i = 0; System.nanoTime() - end < 0; i++) {
      int key = i;
      writers.execute(() -> put(clients.get(key % clients.size()), key));
      Thread.sleep(WRITE_INTERVAL);
    }
  }

  private boolean put(KvClient client, int key) {
    try {
      client.send(KvWorkload.PUT, key);
      recordAcknowledgement();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** The other nodes respond with 429. */
  private boolean isLeader(int node) {
    try {
      clients.get(node).call("GET", "/v1/sys/health", "");
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private synchronized void recordAcknowledgement() {
    long now = System.nanoTime();
    maxPauseNanos = Math.max(maxPauseNanos, now - lastAcknowledgementNanos);
    lastAcknowledgementNanos = now;
  }

  private synchronized Duration takeMaxPause() {
    Duration pause = Duration.ofNanos(maxPauseNanos);
    maxPauseNanos = 0;
    return pause;
  }
}
