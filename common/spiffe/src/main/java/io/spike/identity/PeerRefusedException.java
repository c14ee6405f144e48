package io.spike.identity;

/**
 * Thrown when a peer fails authentication, initially or later. The message is for logs and audit, and contains no
 * secrets. It has no stack trace, because every request without a client certificate causes one.
 */
public final class PeerRefusedException extends Exception {

  private static final long serialVersionUID = 1;

  public PeerRefusedException(String reason) {
    super(reason, null, false, false);
  }

  public PeerRefusedException(String reason, Throwable cause) {
    super(reason, cause, false, false);
  }
}
