package io.spike.raft.model;

/** The cluster cannot serve a read or write right now. Expected under faults, so it has no stack trace. */
public final class UnavailableException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The cause. */
  public enum Reason {
    /** No leader was known by the deadline. */
    NO_LEADER,
    /** The contacted node is not, or is no longer, the leader. */
    NOT_LEADER,
    /** The leader could not reach a quorum. */
    NO_MAJORITY,
    /** Too many proposals or waiting reads; nothing was appended. */
    OVERLOADED,
    /** The proposal is larger than a Raft entry may be; nothing was appended. */
    TOO_LARGE,
    /** This replica lags or is being replaced by a snapshot; try another node. */
    LAGGING,
    /** The deadline passed after at least one attempt with an unknown outcome. */
    UNKNOWN_OUTCOME,
    /** The node is closing or broken. */
    CLOSED
  }

  /** The cause. */
  private final Reason reason;
  /** Whether a proposal may still have been, or may yet be, applied. */
  private final boolean outcomeUnknown;

  /** With an explicit flag for whether the request may still have taken effect. */
  public UnavailableException(Reason reason, boolean outcomeUnknown, String message) {
    super(message, null, false, false);
    this.reason = reason;
    this.outcomeUnknown = outcomeUnknown;
  }

  /** For a request that definitely had no effect. */
  public UnavailableException(Reason reason, String message) {
    this(reason, false, message);
  }

  /** The cause. */
  public Reason reason() {
    return reason;
  }

  /** Whether the proposal may have been, or may yet be, applied; false means definitely not. Always false for reads. */
  public boolean outcomeUnknown() {
    return outcomeUnknown;
  }
}
