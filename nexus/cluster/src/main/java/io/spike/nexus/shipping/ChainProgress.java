package io.spike.nexus.shipping;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/** This node's {@link ChainState}: from its uploads and checks while it leads, and otherwise from the leader. Thread-safe. */
final class ChainProgress {

  private volatile ChainState state = ChainState.INITIAL;
  /** This node has uploaded everything from here to {@link ChainState#uploaded}. */
  private long runStart;

  ChainState state() {
    return state;
  }

  private synchronized void set(ChainState next) {
    state = next;
    notifyAll();
  }

  synchronized void adopt(ChainState ofLeader) {
    runStart = Math.max(runStart, ofLeader.uploaded());
    // A leader that has just started knows less than its predecessor did.
    set(ofLeader.chained() == ChainState.UNKNOWN
        ? state.withPositions(Math.max(state.uploaded(), ofLeader.uploaded()), state.chained())
            .withUploadError(ofLeader.uploadError()).withCheckError(ofLeader.checkError())
        : ofLeader);
  }

  synchronized void onUploaded(long after, long last) {
    set(state.withUploadError("").withPositions(Math.max(state.uploaded(), last),
        state.chained() >= after && state.gap().isEmpty() && state.checkError().isEmpty()
            ? Math.max(state.chained(), last)
            : state.chained()));
  }

  /** Uploads continue after this entry, whether or not the target has it. */
  synchronized void skipTo(long sequence) {
    if (sequence > state.uploaded()) {
      runStart = sequence;
      set(state.withPositions(sequence, state.chained()));
    }
  }

  synchronized void setUploadError(String error) {
    set(state.withUploadError(error));
  }

  synchronized void setCheckError(String error) {
    set(state.withCheckError(error));
  }

  /**
   * Records how far a backup's chain reaches, and returns whether it is unbroken.
   *
   * @param uploadedBefore as of the start of the listing; later uploads may be absent from it
   * @param reached 0 if there is no usable backup
   * @param gap the text for a broken chain
   */
  synchronized boolean onChecked(long uploadedBefore, String backup, long base, long reached, String gap) {
    boolean isUnbroken = reached > 0 && reached >= Math.max(uploadedBefore, runStart);
    long end = Math.max(reached, state.uploaded());
    set(isUnbroken
        ? new ChainState(end, end, base, state.uploadError(), "", "", "")
        : new ChainState(state.uploaded(), reached, base, state.uploadError(), "", backup, gap));
    return isUnbroken;
  }

  /** Returns the state once it meets the condition, or at the deadline. */
  synchronized ChainState await(Predicate<ChainState> condition, Instant deadline) throws InterruptedException {
    while (!condition.test(state) && Instant.now().isBefore(deadline)) {
      wait(Math.max(1, Duration.between(Instant.now(), deadline).toMillis()));
    }
    return state;
  }
}
