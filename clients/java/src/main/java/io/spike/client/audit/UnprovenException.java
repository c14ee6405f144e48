package io.spike.client.audit;

/**
 * Thrown when a proof or tree head fails verification. The message says what is wrong. This is an expected failure, so
 * it has no stack trace.
 */
public final class UnprovenException extends Exception {

  private static final long serialVersionUID = 1L;

  UnprovenException(String message) {
    super(message, null, false, false);
  }

  static UnprovenException malformedPayload() {
    return new UnprovenException("the entry's disclosed payload is malformed");
  }
}
