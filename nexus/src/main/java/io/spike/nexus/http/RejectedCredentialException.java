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

  /**
   * @param caller who the denial is attributed to
   * @param resource what was denied; an {@link Authenticator} leaves this to the pipeline
   * @param response what the client is told
   */
  public RejectedCredentialException(Credential caller, String resource, String reason, Failure response) {
    super(reason, null, false, false);
    this.caller = caller;
    this.resource = resource;
    this.response = response;
  }

  /** The token is valid for no request: the client should log in again. */
  public static RejectedCredentialException invalidToken(Credential caller, String reason) {
    return new RejectedCredentialException(caller, "", reason, Failure.INVALID_TOKEN);
  }

  RejectedCredentialException on(String requested) {
    return new RejectedCredentialException(caller, requested, String.valueOf(getMessage()), response);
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
