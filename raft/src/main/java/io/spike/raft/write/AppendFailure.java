package io.spike.raft.write;

/** Appending a Raft entry failed, or its result is unknown. Expected under faults, so it has no stack trace. */
public final class AppendFailure extends Exception {

  private static final long serialVersionUID = 1L;

  /** Whether the entry may have been, or may yet be, applied. */
  private final boolean outcomeUnknown;

  /** Takes the reason for the failure, and whether the entry may have been appended anyway. */
  public AppendFailure(boolean outcomeUnknown, String message) {
    super(message, null, false, false);
    this.outcomeUnknown = outcomeUnknown;
  }

  boolean outcomeUnknown() {
    return outcomeUnknown;
  }
}
