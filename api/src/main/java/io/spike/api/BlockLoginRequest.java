package io.spike.api;

/**
 * Names a login to block or unblock.
 *
 * @param tenant the issuer's tenant; empty for a system issuer
 * @param issuer the issuer's name
 * @param subject the value of the issuer's subject claim, or a CI project's path; case is ignored
 * @param incident the open incident that lists this login, so that a block opens no other
 */
@Json
public record BlockLoginRequest(@OmitEmpty String tenant, String issuer, String subject, @OmitEmpty String incident) {

  public BlockLoginRequest(String tenant, String issuer, String subject) {
    this(tenant, issuer, subject, "");
  }
}
