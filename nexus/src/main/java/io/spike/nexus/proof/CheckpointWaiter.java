package io.spike.nexus.proof;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.entry.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeoutException;

/** Waits briefly for the leader to sign the log. */
public final class CheckpointWaiter {

  /** Checkpoints are a second apart. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);

  private CheckpointWaiter() {}

  /** The newest checkpoint, once it covers the entry at {@code sequence}. */
  static CheckpointState awaitEntry(EventStore store, long sequence, Instant deadline) throws Exception {
    Instant timeout = Instant.now().plus(MAX_WAIT);
    while (true) {
      long end = store.state().sequence();
      CheckpointState newest = store.log().checkpointState();
      if (newest.treeSize() >= sequence) {
        return newest;
      }
      try {
        // A checkpoint is itself an entry.
        Await.on(store.log().await(end + 1), timeout.isBefore(deadline) ? timeout : deadline);
      } catch (TimeoutException _) {
        throw Failure.notReady(Reason.LAGGING, "no signed checkpoint covers this entry yet; retry later");
      }
    }
  }

  /** The newest checkpoint, once it covers all present entries except the log's own, which never cause a checkpoint. */
  public static CheckpointState awaitCurrentState(EventStore store, Instant deadline) throws Exception {
    long sequence = store.state().sequence();
    while (store.log().entry(sequence).filter(entry -> entry.header().kind().subject() == Subject.LOG).isPresent()) {
      sequence--;
    }
    return awaitEntry(store, sequence, deadline);
  }
}
