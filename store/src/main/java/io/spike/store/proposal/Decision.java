package io.spike.store.proposal;

import io.spike.store.entry.Event;
import io.spike.store.rocks.Change;
import java.util.List;

/** Whether the replicated state machine accepts a command, with the resulting event, or rejects it. */
public sealed interface Decision {

  /**
   * Accepted, with the event to append to the log.
   *
   * @param version the version written, 0 for none
   * @param generation the stream's generation, 0 if it has none
   * @param rows changes that the event alone does not determine; they are outside the state root
   * @param deletionTime for the entry's header; 0 for a permanent entry
   */
  record Accepted(Event event, long version, long generation, List<Change> rows,
      long deletionTime) implements Decision {

    public Accepted(Event event, long version, long generation, List<Change> rows) {
      this(event, version, generation, rows, 0);
    }
    public Accepted(Event event, long version, long generation) {
      this(event, version, generation, List.of());
    }
  }

  /** An expected rejection. */
  record Refused(Refusal refusal) implements Decision {}

  /** Accepts a command that writes version {@code version} of a stream. */
  static Decision acceptWrite(long version, long generation, Event event) {
    return new Accepted(event, version, generation);
  }

  /** Accepts a command that changes versions of a stream without writing one. */
  static Decision acceptChange(long generation, Event event) {
    return new Accepted(event, 0, generation);
  }

  /** Accepts a command about something that has no versions. */
  static Decision accept(Event event) {
    return new Accepted(event, 0, 0);
  }

  /** Accepts if {@code valid}; otherwise rejects it as a command that no correct node would propose. */
  static Decision accept(Event event, boolean valid) {
    return valid ? accept(event) : refuse(new Refusal.Malformed());
  }

  static Decision refuse(Refusal refusal) {
    return new Refused(refusal);
  }
}
