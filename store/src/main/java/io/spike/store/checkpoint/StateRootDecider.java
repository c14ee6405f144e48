package io.spike.store.checkpoint;

import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;

/**
 * Decides whether it is time to record the state root, a running hash of the state that replicas compare to detect
 * divergence. Pure.
 */
public final class StateRootDecider {

  /** Minimum log time between two state roots, in nanoseconds. */
  public static final long MIN_INTERVAL_NANOS = 1_000_000_000;

  private StateRootDecider() {}

  /**
   * A state root is due a second after the latest one, if entries other than those about the log itself were added
   * since, or if a scrub is requested: stored data can become corrupt at any time.
   *
   * <p>The root comes from the state, not from the proposer, so it cannot be forged and nodes with the same state
   * always decide alike.
   */
  static Decision decide(LogCommand.RecordStateRoot command, LogView log) {
    byte[] stored = log.head();
    StateRootHead head = stored == null ? StateRootHead.EMPTY : StateRootHead.decode(stored);
    boolean intervalElapsed = head.lastSequence() == 0 || log.logTime() - head.time() >= MIN_INTERVAL_NANOS;
    boolean due = intervalElapsed
        && (command.scrub().isPresent() || CheckpointDecider.hasOtherEntries(head.lastSequence(), log.sequence(),
            sequence -> CheckpointDecider.isBookkeepingEntry(log, sequence)));
    return due
        ? Decision.accept(new LogEvent.StateRootRecorded(log.sequence(), log.stateRoot().clone(), command.scrub()))
        : Decision.refuse(new Refusal.StateRootNotDue());
  }
}
