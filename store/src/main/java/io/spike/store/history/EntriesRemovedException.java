package io.spike.store.history;

/** Retention or the size limit has permanently removed entries that a request needs. */
public final class EntriesRemovedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public EntriesRemovedException(String message) {
    super(message);
  }
}
