package io.spike.api;

/**
 * Names the identity whose tokens to revoke: either a SPIFFE ID, or a login.
 *
 * @param spiffeId selects the tokens with this ID, whether an SVID or a login obtained them
 * @param tenant the issuer's tenant; empty for a system issuer
 * @param issuer the issuer's name
 * @param subject the value of the issuer's subject claim, a CI project's path, or the name of an AppRole role; case is ignored
 * @param refuseEarlierJwts whether to also refuse the JWTs that the login's provider has issued so far
 */
@Json
public record RevokeTokensRequest(@OmitEmpty String spiffeId, @OmitEmpty String tenant, @OmitEmpty String issuer,
    @OmitEmpty String subject, @OmitEmpty boolean refuseEarlierJwts) {

  /** Revokes only tokens. */
  public RevokeTokensRequest(String spiffeId, String tenant, String issuer, String subject) {
    this(spiffeId, tenant, issuer, subject, false);
  }
}
