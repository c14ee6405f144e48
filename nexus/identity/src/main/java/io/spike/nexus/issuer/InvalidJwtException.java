package io.spike.nexus.issuer;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a JWT is rejected. The message is shown to the client and recorded, so it never quotes the JWT. Has no
 * stack trace.
 */
public final class InvalidJwtException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean signed;
  private final String subject;
  private final transient TrustedIssuer.@Nullable Identity claimed;

  InvalidJwtException(String reason) {
    this(reason, false, "", null);
  }

  private InvalidJwtException(String reason, boolean signed, String subject, TrustedIssuer.@Nullable Identity claimed) {
    super(reason, null, false, false);
    this.signed = signed;
    this.subject = subject;
    this.claimed = claimed;
  }

  /** The same rejection of a JWT whose signature is valid. */
  InvalidJwtException withValidSignature(String jwtSubject) {
    return new InvalidJwtException(String.valueOf(getMessage()), true, jwtSubject, claimed);
  }

  /** The same rejection of a JWT that its issuer accepts, and only the role does not. */
  InvalidJwtException withClaimed(TrustedIssuer.Identity identity) {
    return new InvalidJwtException(String.valueOf(getMessage()), signed, subject, identity);
  }

  /** The identity that the role refused to give. */
  public Optional<TrustedIssuer.Identity> claimed() {
    return Optional.ofNullable(claimed);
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
