package io.spike.api;

/**
 * Exchanges an authorization code for a token.
 *
 * @param tenant as in the request that started the login
 * @param issuer the issuer's name
 * @param role the role; empty for {@code default}
 * @param code the authorization code from the provider's redirect
 * @param codeVerifier the PKCE code verifier
 * @param iss the {@code iss} parameter of the provider's redirect, if it has one
 * @param redirectPath the path at which the redirect arrived
 * @param callbackPort the port on 127.0.0.1 at which it arrived, for a confidential client; 0 for the console
 */
@Json
public record CodeLoginRequest(@OmitEmpty String tenant, String issuer, @OmitEmpty String role, String code,
    String codeVerifier, @OmitEmpty String iss, @OmitEmpty String redirectPath,
    @OmitEmpty @JsonField(min = 0, max = 65535) long callbackPort) {

  /** Omits the code and the verifier. */
  @Override
  public String toString() {
    return "CodeLoginRequest[" + issuer + "]";
  }
}
