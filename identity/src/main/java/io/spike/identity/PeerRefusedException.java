package io.spike.identity;

/**
 * Thrown when a peer fails authentication, initially or later. The message is for logs and audit, and contains no
 * secrets.
 */
public final class PeerRefusedException extends Exception {

  private static final long serialVersionUID = 1;

  public PeerRefusedException(String reason) {
    super(reason);
  }

  public PeerRefusedException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
