package io.spike.nexus;

import io.spike.raft.model.Halt;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node, and restarts it in the same process when it has no data and must rejoin nodes that have. Exiting would
 * do under systemd or Kubernetes, but would look like a crash and need a supervisor.
 */
final class RestartingNode implements AutoCloseable {

  /** Starts the node; may block until other nodes are back, and ends when interrupted. */
  @FunctionalInterface
  interface Starter {
    NexusNode start() throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(RestartingNode.class);

  private final Starter starter;
  private final Thread restarter;
  /** Held while the node closes, so that an interrupt cannot cut that short. */
  private final Object closeLock = new Object();
  private volatile NexusNode node;
  private volatile boolean closed;

  RestartingNode(Starter starter) throws IOException {
    this.starter = starter;
    node = starter.start();
    restarter = Thread.ofPlatform().daemon().name("nexus-restart").start(this::restartAsNeeded);
  }

  private void restartAsNeeded() {
    try {
      while (true) {
        String reason = node.restartRequired().get();
        synchronized (closeLock) {
          if (closed) {
            return;
          }
          LOG.warn("restarting to rejoin the cluster, because {}", reason);
          node.close();
        }
        node = starter.start();
        LOG.info("restarted");
      }
    } catch (IOException | ExecutionException | InterruptedException | RuntimeException e) {
      if (!closed) {
        Halt.PROCESS.exit("cannot restart: " + e.getMessage(), e);
      }
    }
  }

  void awaitRemoval() {
    node.awaitRemoval();
  }

  @Override
  public void close() {
    synchronized (closeLock) {
      closed = true;
      restarter.interrupt();
    }
    try {
      restarter.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    node.close();
  }
}
