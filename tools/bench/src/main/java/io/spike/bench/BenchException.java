package io.spike.bench;

/** A benchmark failure, with a one-sentence message for the user. */
final class BenchException extends Exception {

  private static final long serialVersionUID = 1;

  /** The message names the cause. */
  BenchException(String message) {
    super(message);
  }

  BenchException(String message, Throwable cause) {
    super(message, cause);
  }
}
