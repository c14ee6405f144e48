package io.spike.api;

import java.util.Comparator;

/**
 * A position in the event log, written {@code epoch.sequence}.
 *
 * @param epoch the cluster epoch, from 1; raised only by a restored backup or a quorum-loss recovery
 * @param sequence an entry's sequence number; 0 before the first entry
 */
public record Position(long epoch, long sequence) implements Comparable<Position> {

  private static final Comparator<Position> ORDER = Comparator.comparingLong(Position::epoch)
      .thenComparingLong(Position::sequence);

  /** Throws {@link IllegalArgumentException} for a negative component. */
  public Position {
    if (epoch < 0 || sequence < 0) {
      throw new IllegalArgumentException("position " + epoch + "." + sequence + " must not contain a negative number");
    }
  }

  /** Parses {@code epoch.sequence}; throws {@link IllegalArgumentException} if it is malformed. */
  public static Position parse(String text) {
    int dot = text.indexOf('.');
    try {
      if (dot > 0)
        return new Position(Long.parseLong(text, 0, dot, 10), Long.parseLong(text, dot + 1, text.length(), 10));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("position '" + text + "' is not of the form <epoch>.<sequence>", e);
    }
    throw new IllegalArgumentException("position '" + text + "' is not of the form <epoch>.<sequence>");
  }

  @Override
  public int compareTo(Position other) {
    return ORDER.compare(this, other);
  }

  /** The form {@link #parse} reads. */
  @Override
  public String toString() {
    return epoch + "." + sequence;
  }
}
