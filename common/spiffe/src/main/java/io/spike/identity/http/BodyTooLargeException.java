package io.spike.identity.http;

import java.io.IOException;

/** A request body exceeds the server's limit, which the message states. */
public final class BodyTooLargeException extends IOException {

  private static final long serialVersionUID = 1;

  private final int limitBytes;

  BodyTooLargeException(int limitBytes) {
    super("the request body is larger than " + limitBytes + " bytes");
    this.limitBytes = limitBytes;
  }

  /** The limit in bytes. */
  public int limitBytes() {
    return limitBytes;
  }
}
