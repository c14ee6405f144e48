package io.spike.bench;

/** A benchmark failure, with a one-sentence message for the user. */
final class BenchException extends Exception {

  private static final long serialVersionUID = 1;

  /** One sentence that names the offender. */
  BenchException(String message) {
    super(message);
  }

  /** Creates the exception with a message and its cause. */
  BenchException(String message, Throwable cause) {
    super(message, cause);
  }
}
