package io.spike.api;

/**
 * Exchanges an authorization code for a token.
 *
 * @param tenant as in the request that started the login
 * @param issuer the issuer's name
 * @param role the role; empty for {@code default}
 * @param code the authorization code from the provider's redirect
 * @param codeVerifier the PKCE code verifier
 */
@Json
public record CodeLoginRequest(@OmitEmpty String tenant, String issuer, @OmitEmpty String role, String code,
    String codeVerifier) {

  /** Omits the code and the verifier. */
  @Override
  public String toString() {
    return "CodeLoginRequest[" + issuer + "]";
  }
}
