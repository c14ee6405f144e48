package io.spike.api;

/**
 * Names the identity whose tokens to revoke: either a SPIFFE ID, or a login.
 *
 * @param spiffeId selects the tokens that an SVID with this ID obtained, but not those from an issuer
 * @param tenant the issuer's tenant; empty for a system issuer
 * @param issuer the issuer's name
 * @param subject the value of the issuer's subject claim, or the name of an AppRole role; case is ignored
 */
@Json
public record RevokeTokensRequest(@OmitEmpty String spiffeId, @OmitEmpty String tenant, @OmitEmpty String issuer,
    @OmitEmpty String subject) {}
