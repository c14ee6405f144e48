package io.spike.api;

/**
 * Starts a login to the console.
 *
 * @param tenant the tenant whose issuer to use; a system issuer is used if this is empty or the tenant has none of that name
 * @param issuer the issuer's name
 * @param state a random value that the provider returns with the code
 * @param codeChallenge the S256 challenge of a PKCE code verifier
 */
@Json
public record AuthorizeRequest(@OmitEmpty String tenant, String issuer, String state, String codeChallenge) {}
