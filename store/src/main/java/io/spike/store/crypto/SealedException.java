package io.spike.store.crypto;

/** The store is sealed, or was sealed during the call: its keys are not in memory. Never means that data is absent. */
public final class SealedException extends RuntimeException {

  /** Takes a one-sentence message for the operational log. */
  public SealedException(String message) {
    super(message);
  }
}
