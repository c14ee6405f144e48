package io.spike.nexus.log;

/** Thrown when a read requests a position or time that this node cannot serve. Has no stack trace. */
public final class PositionException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The cause. */
  public enum Why {
    /** The position is not in this log and never will be. */
    LOST,
    /** It is before the log's first entry or after its newest. */
    OUTSIDE,
    /** Other nodes may have it, but this one does not yet. */
    AHEAD
  }

  private final Why why;

  PositionException(Why why, String message) {
    super(message, null, false, false);
    this.why = why;
  }

  /** The cause. */
  public Why why() {
    return why;
  }
}
