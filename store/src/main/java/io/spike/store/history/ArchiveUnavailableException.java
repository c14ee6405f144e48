package io.spike.store.history;

/** The archive is not configured or reachable, or an object in it is missing or damaged. */
public final class ArchiveUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public ArchiveUnavailableException(String message) {
    super(message);
  }
}
