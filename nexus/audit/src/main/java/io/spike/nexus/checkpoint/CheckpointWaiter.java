package io.spike.nexus.checkpoint;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.compaction.CheckpointSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Asks the leader to sign the log, and waits briefly for that. Only {@link #trySignNow} needs keys. Thread-safe. */
public final class CheckpointWaiter {

  /** Requested checkpoints are a second apart. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);
  /** A new leader does not know the requests to its predecessor. */
  private static final Duration REQUEST_INTERVAL = Duration.ofMillis(500);

  private final EventStore store;
  private final CheckpointSchedule schedule;
  private final CheckpointTask task;

  public CheckpointWaiter(EventStore store, CheckpointTask task) {
    this.store = store;
    this.schedule = new CheckpointSchedule(store.log());
    this.task = task;
  }

  /** The newest checkpoint, once it covers the entry at {@code sequence}. */
  public CheckpointState awaitEntry(long sequence, Instant deadline) throws Exception {
    Instant timeout = within(MAX_WAIT, deadline);
    while (!isSigned(sequence)) {
      if (!Instant.now().isBefore(timeout)) {
        throw Failure.notReady(Reason.LAGGING, "no signed checkpoint covers this entry yet; retry later");
      }
      Instant nextRequest = within(REQUEST_INTERVAL, timeout);
      if (schedule.isDeferring()) {
        task.request(sequence, nextRequest);
      }
      waitUntilSigned(sequence, nextRequest);
    }
    return store.log().checkpointState();
  }

  /** The newest checkpoint, once it covers all present entries except the log's own, which never cause a checkpoint. */
  public CheckpointState awaitCurrentState(Instant deadline) throws Exception {
    return awaitEntry(schedule.newestEntryToSign(), deadline);
  }

  /**
   * Has deferred entries signed, for callers that must also work without a quorum or an unsealed leader. Leaves them
   * half of their time.
   */
  public void tryRefresh(Instant deadline) throws Exception {
    if (!schedule.isDeferring()) {
      return;
    }
    long sequence = schedule.newestEntryToSign();
    Instant timeout = within(MAX_WAIT, deadline.minus(Duration.between(Instant.now(), deadline).dividedBy(2)));
    while (!isSigned(sequence) && Instant.now().isBefore(timeout) && task.request(sequence, timeout)) {
      waitUntilSigned(sequence, within(REQUEST_INTERVAL, timeout));
    }
  }

  /** Signs deferred entries on this node without waiting for the schedule, for a caller that must not be held up. */
  public void trySignNow() throws InterruptedException {
    if (schedule.isDeferring() && !isSigned(schedule.newestEntryToSign())) {
      task.tryCommitCheckpoint(REQUEST_INTERVAL);
    }
  }

  private void waitUntilSigned(long sequence, Instant timeout) throws Exception {
    for (long end = store.state().sequence(); !isSigned(sequence); end = store.state().sequence()) {
      // A checkpoint is itself an entry.
      var nextEntry = store.log().await(end + 1);
      try {
        Await.on(nextEntry, timeout);
      } catch (TimeoutException _) {
        nextEntry.cancel(false);
        return;
      }
    }
  }

  private boolean isSigned(long sequence) {
    return store.log().checkpointState().treeSize() >= sequence;
  }

  private static Instant within(Duration time, Instant deadline) {
    return Collections.min(List.of(Instant.now().plus(time), deadline));
  }
}
