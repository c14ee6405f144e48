package io.spike.api.wire;

/** A message that cannot be decoded; the text is one sentence that names the field or place, never the content. */
public final class BadMessageException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int line;

  public BadMessageException(String message) {
    this(message, 0);
  }

  BadMessageException(String message, int line) {
    super(message);
    this.line = line;
  }

  /** The line of a syntax error, from 1; 0 for any other error. */
  public int line() {
    return line;
  }
}
