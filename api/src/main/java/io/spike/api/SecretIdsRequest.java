package io.spike.api;

/**
 * Selects secret IDs of a role.
 *
 * @param tenant the tenant that owns the issuer; empty for a system issuer
 * @param issuer the name of an AppRole issuer
 * @param role the role's name
 * @param accessor selects one secret ID; required for a revocation
 */
@Json
public record SecretIdsRequest(@OmitEmpty String tenant, String issuer, String role, @OmitEmpty String accessor) {}
