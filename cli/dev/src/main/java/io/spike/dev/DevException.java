package io.spike.dev;

/** A development cluster failure, with a one-sentence message for the user. */
public final class DevException extends Exception {

  private static final long serialVersionUID = 1;

  /** The message names the cause. */
  public DevException(String message) {
    super(message);
  }

  public DevException(String message, Throwable cause) {
    super(message, cause);
  }
}
