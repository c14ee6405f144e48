package io.spike.nexus.http;

import java.io.IOException;

/** The client did not finish sending its body; not this node's fault. */
final class UnreadBodyException extends IOException {

  private static final long serialVersionUID = 1L;

  UnreadBodyException(String message, Throwable cause) {
    super(message, cause);
  }
}
