package io.spike.api;

/**
 * Exchanges a JWT for a token.
 *
 * @param tenant the tenant whose issuer to use; a system issuer is used if this is empty or the tenant has none of that name
 * @param issuer the issuer's name
 * @param role the role; empty for {@code default}
 * @param jwt the JWT, such as an ID token or a service account token
 */
@Json
public record LoginRequest(@OmitEmpty String tenant, String issuer, @OmitEmpty String role, String jwt) {

  /** Omits the JWT. */
  @Override
  public String toString() {
    return "LoginRequest[" + issuer + "]";
  }
}
