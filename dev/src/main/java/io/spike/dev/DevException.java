package io.spike.dev;

/** A development cluster failure, with a one-sentence message for the user. */
public final class DevException extends Exception {

  private static final long serialVersionUID = 1;

  /** One sentence that names the offender. */
  public DevException(String message) {
    super(message);
  }

  /** Creates the exception with a message and its cause. */
  public DevException(String message, Throwable cause) {
    super(message, cause);
  }
}
