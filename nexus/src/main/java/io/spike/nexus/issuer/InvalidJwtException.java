package io.spike.nexus.issuer;

/**
 * Thrown when a JWT is rejected. The message is shown to the client and recorded, so it never quotes the JWT. Has no
 * stack trace.
 */
public final class InvalidJwtException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean signed;
  private final String subject;

  InvalidJwtException(String reason) {
    this(reason, false, "");
  }

  private InvalidJwtException(String reason, boolean signed, String subject) {
    super(reason, null, false, false);
    this.signed = signed;
    this.subject = subject;
  }

  /** The same rejection of a JWT whose signature is valid. */
  InvalidJwtException withValidSignature(String jwtSubject) {
    return new InvalidJwtException(String.valueOf(getMessage()), true, jwtSubject);
  }

  /** Whether the issuer really signed the JWT. */
  public boolean hasValidSignature() {
    return signed;
  }

  /** Empty unless the JWT is signed and has a usable subject. */
  public String subject() {
    return subject;
  }
}
