package io.spike.api;

/**
 * Exchanges a role ID and a secret ID for a token.
 *
 * @param tenant the tenant whose issuer to use; a system issuer is used if this is empty or the tenant has none of that name
 * @param issuer the name of an AppRole issuer
 * @param roleId the role ID
 * @param secretId one of the role's secret IDs
 */
@Json
public record AppRoleLoginRequest(@OmitEmpty String tenant, String issuer, String roleId, String secretId) {

  /** Omits the secret ID. */
  @Override
  public String toString() {
    return "AppRoleLoginRequest[" + issuer + "]";
  }
}
