package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * How to undo a change to one secret: undelete, write and delete, in this order and with check-and-set.
 *
 * @param time when the change was made
 * @param actor who made it
 * @param before the position just before it
 * @param deletion for a delete, the ID that it shares with the other deletes of its command, or else its position
 * @param current the current version, 0 for none
 * @param undelete the versions to undelete
 * @param write the version whose values to write as a new version; 0 for none
 * @param delete the versions to delete
 * @param message a warning if the step is ready; otherwise why it is not
 */
@Json
public record UndoStep(String path, Instant time, String actor, Position before, String deletion, Status status,
    long current, List<Long> undelete, long write, List<Long> delete, String message) {

  /** Whether the caller can undo the change. */
  public enum Status {
    /** The earlier state cannot be restored. */
    IMPOSSIBLE,
    /** The caller's permissions suffice. */
    READY,
    /** Readers already get the earlier state. */
    DONE,
    /** Undoing it would also undo a later change. */
    CHANGED_AGAIN,
    /** A pilot can undo it with a tenant restore. */
    NEEDS_PILOT;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads {@link #wire}; throws {@link IllegalArgumentException} for an unknown word. */
    public static Status fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
  }
}
