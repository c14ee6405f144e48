package io.spike.nexus;

import io.spike.nexus.journal.JournalDrain;
import io.spike.raft.model.Halt;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the exit of a removed node until Kubernetes stops its container. An earlier exit would kill the preStop hook,
 * so the kubelet would signal the container while the runtime deletes it. If that call fails, the kubelet does not stop
 * the sidecars, and the pod stays Terminating for its whole grace period. Thread-safe.
 */
final class PodHalt implements Halt {

  /**
   * Limits the wait, because a pod that is not being deleted gets no SIGTERM. It must be longer than the chart's preStop
   * hook. It must also end within the period of synchronous commits, after which the node would again keep
   * access records only in its local journal.
   */
  static final Duration SIGNAL_TIMEOUT = JournalDrain.SYNCHRONOUS_COMMIT_PERIOD.dividedBy(2);

  private static final Logger LOG = LoggerFactory.getLogger(PodHalt.class);

  private final Halt halt;
  private final Duration timeout;
  private final CountDownLatch stopRequested = new CountDownLatch(1);

  PodHalt(Halt halt, Duration timeout) {
    this.halt = halt;
    this.timeout = timeout;
  }

  void onStopRequested() {
    stopRequested.countDown();
  }

  @Override
  public void exit(String message, Throwable cause) {
    halt.exit(message, cause);
  }

  @Override
  public void exitAfterRemoval(String message, Throwable cause) {
    try {
      if (stopRequested.getCount() > 0) {
        LOG.info("this node was removed from the cluster, and waits up to {} s for Kubernetes to stop it",
            timeout.toSeconds());
        boolean _ = stopRequested.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    halt.exitAfterRemoval(message, cause);
  }
}
