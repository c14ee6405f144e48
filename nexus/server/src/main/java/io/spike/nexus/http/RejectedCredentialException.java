package io.spike.nexus.http;

import io.spike.nexus.access.Credential;
import io.spike.nexus.call.Failure;

/**
 * Thrown when a credential is rejected and the {@link Pipeline} must record that as a denial. The message is the
 * recorded reason. Has no stack trace.
 */
public final class RejectedCredentialException extends Exception {

  private static final long serialVersionUID = 1L;

  private final transient Credential caller;
  private final String resource;
  private final Failure response;
  private final boolean recorded;

  /**
   * @param caller who the denial is attributed to
   * @param resource what was denied; an {@link Authenticator} leaves this to the pipeline
   * @param response what the client is told
   */
  public RejectedCredentialException(Credential caller, String resource, String reason, Failure response) {
    this(caller, resource, reason, response, true);
  }

  private RejectedCredentialException(Credential caller, String resource, String reason, Failure response,
      boolean recorded) {
    super(reason, null, false, false);
    this.caller = caller;
    this.resource = resource;
    this.response = response;
    this.recorded = recorded;
  }

  /** The token is valid for no request: the client should log in again. */
  public static RejectedCredentialException invalidToken(Credential caller, String reason) {
    return new RejectedCredentialException(caller, "", reason, Failure.INVALID_TOKEN);
  }

  RejectedCredentialException withResource(String requested) {
    return new RejectedCredentialException(caller, requested, String.valueOf(getMessage()), response, recorded);
  }

  /** Returns a copy that appears only in the audit stream on standard output, not in the replicated log. */
  public RejectedCredentialException unrecorded() {
    return new RejectedCredentialException(caller, resource, String.valueOf(getMessage()), response, false);
  }

  boolean isRecorded() {
    return recorded;
  }

  Credential caller() {
    return caller;
  }

  String resource() {
    return resource;
  }

  Failure response() {
    return response;
  }
}
