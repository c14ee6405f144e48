package io.spike.api;

/**
 * Names the one token to revoke.
 *
 * @param accessor as an incident, a Vault login or a token lookup shows it
 */
@Json
public record RevokeTokenRequest(String accessor) {}
