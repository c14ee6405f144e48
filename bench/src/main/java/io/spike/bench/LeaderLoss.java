package io.spike.bench;

import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Repeatedly stops the leader of a development cluster under load, and measures how long writes stall.
 *
 * @param failoverCount number of failovers
 * @param gracefulStop whether to stop it gracefully, with a leadership transfer, instead of killing it
 * @param progress notified of each failover
 */
record LeaderLoss(int failoverCount, boolean gracefulStop, Consumer<String> progress) {

  /** Concurrent writers. */
  static final int WRITERS = 8;
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(10);
  /** Consecutive failed measurements before the cluster counts as broken. */
  private static final int MAX_CONSECUTIVE_FAILURES = 3;
  private static final int SIGNIFICANT_DIGITS = 3;

  /** Returns a round whose latencies are the write stalls. */
  Round measure(Cluster cluster) throws BenchException, InterruptedException {
    DevProcesses dev = new DevProcesses(cluster.devFile().orElseThrow());
    Histogram stalls = new Histogram(SIGNIFICANT_DIGITS);
    long begin = System.nanoTime();
    Map<String, Long> errors = new TreeMap<>();
    try (SpikeClient client = SpikeClient.open(cluster.settings())) {
      BackgroundWriters writers = new BackgroundWriters(cluster, client, WRITERS, WRITE_INTERVAL);
      try (writers) {
        writers.start();
        int failures = 0;
        for (int i = 1; i <= failoverCount && failures < MAX_CONSECUTIVE_FAILURES; i++) {
          try {
            ClusterHealth.await(client);
            String progressPrefix = i + " of " + failoverCount + ": ";
            stopLeader(dev, writers, stall -> {
              stalls.recordValue(stall.toNanos());
              progress.accept(progressPrefix + stall.toMillis() + " ms");
            });
            failures = 0;
          } catch (BenchException e) {
            // The other samples are still useful.
            errors.merge(String.valueOf(e.getMessage()), 1L, Long::sum);
            progress.accept(i + " of " + failoverCount + ": " + e.getMessage());
            failures++;
            startStoppedNodes(dev);
          }
        }
      }
      writers.errors().forEach(text -> errors.merge(text, 1L, Long::sum));
    }
    return new Round(WRITERS, Duration.ofNanos(System.nanoTime() - begin), stalls, errors);
  }

  /**
   * Stops the leader, reports the stall once writes resume, and always restarts the node. The load pauses during the
   * restart, which would otherwise take much longer.
   */
  private void stopLeader(DevProcesses dev, BackgroundWriters writers, Consumer<Duration> onStall)
      throws BenchException, InterruptedException {
    writers.resume();
    writers.awaitMoreWrites();
    writers.resetStallMeasurement();
    String stopped = dev.run(gracefulStop ? "stop" : "kill", "leader");
    try {
      writers.awaitMoreWrites();
      onStall.accept(writers.maxWriteStall());
    } finally {
      writers.suspend();
      dev.run("start", stopped);
    }
  }

  /** Starts stopped nodes so that the next round has a full cluster. Failures surface in the following health check. */
  private void startStoppedNodes(DevProcesses dev) {
    try {
      for (DevProcesses.Node node : dev.nodes()) {
        if (node.isStopped())
          dev.run("start", node.name());
      }
    } catch (BenchException e) {
      progress.accept(String.valueOf(e.getMessage()));
    }
  }
}
