package io.spike.nexus.http;

import io.spike.identity.SpiffeId;

/**
 * Thrown when a known identity's credential is not accepted for this request. The {@link Pipeline} records it as a
 * denial. Has no stack trace.
 */
public final class RejectedCredentialException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient SpiffeId identity;
  private final String reason;
  private final boolean invalid;

  private RejectedCredentialException(SpiffeId identity, String reason, boolean invalid) {
    super(reason, null, false, false);
    this.identity = identity;
    this.reason = reason;
    this.invalid = invalid;
  }

  /** The credential is valid for no request: the client should log in again. */
  public static RejectedCredentialException invalid(SpiffeId identity, String reason) {
    return new RejectedCredentialException(identity, reason, true);
  }

  /** The credential is valid, but not for this request. */
  public static RejectedCredentialException outOfScope(SpiffeId identity, String reason) {
    return new RejectedCredentialException(identity, reason, false);
  }

  SpiffeId identity() {
    return identity;
  }

  String reason() {
    return reason;
  }

  boolean isInvalid() {
    return invalid;
  }
}
