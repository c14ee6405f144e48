package io.spike.nexus.log;

/** Thrown when a read requests a position or time that this node cannot serve. Has no stack trace. */
public final class PositionException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The cause. */
  public enum PositionError {
    /** The position is not in this log and never will be. */
    LOST,
    /** It is before the log's first entry or after its newest. */
    OUTSIDE,
    /** Other nodes may have it, but this one does not yet. */
    AHEAD
  }

  private final PositionError error;

  PositionException(PositionError error, String message) {
    super(message, null, false, false);
    this.error = error;
  }

  /** The cause. */
  public PositionError error() {
    return error;
  }
}
