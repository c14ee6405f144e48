package io.spike.store.cluster;

/** The log holds, or is about to hold, entries that only newer versions can read. This node must stop. */
public final class NewerLogException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  /** Takes a one-sentence message that says what to do. */
  public NewerLogException(String message) {
    super(message);
  }
}
