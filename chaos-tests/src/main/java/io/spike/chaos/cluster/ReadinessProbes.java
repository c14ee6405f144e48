package io.spike.chaos.cluster;

import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import java.time.Duration;
import java.util.List;

/**
 * Probes each node as a load balancer does, and records each change of readiness. A probe waits as long as a client, so
 * a slow node does not count as unready merely because the probe was less patient.
 */
public final class ReadinessProbes implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final List<Thread> threads;

  public ReadinessProbes(List<Server> nodes, Monitor monitor, Recorder recorder) {
    threads = nodes.stream().map(node -> Thread.ofPlatform().daemon().start(() -> probe(node, monitor, recorder)))
        .toList();
  }

  private static void probe(Server node, Monitor monitor, Recorder recorder) {
    try {
      for (boolean ready = false;; Thread.sleep(INTERVAL)) {
        if (monitor.isReady(node) != ready) {
          ready = !ready;
          recorder.add(new Event.Readiness(recorder.elapsedNanos(), node.name(), ready));
        }
      }
    } catch (InterruptedException _) {
      // Closed.
    }
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
