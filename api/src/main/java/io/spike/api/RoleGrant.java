package io.spike.api;

import java.util.List;
import java.util.Map;

/**
 * A login role that leads to access. Callers who may not read the issuer get only {@code issuer}, {@code group} and
 * {@code policy}.
 *
 * @param issuer its name, or {@code tenants/TENANT/NAME} for a tenant's issuer
 * @param role the role's name
 * @param spiffeId the role's SPIFFE ID template
 * @param boundClaims the claims that the role and its issuer require
 * @param group the group that a login must also have; empty for none
 * @param policy the built-in role, the scope, or the policy and its version that allows it
 * @param secretIdsPath for an AppRole role, the path on which {@code put} lets a caller create a secret ID and so act as
 *     the role; otherwise empty
 */
@Json
public record RoleGrant(String issuer, @OmitEmpty String role, @OmitEmpty String spiffeId,
    @OmitEmpty Map<String, List<String>> boundClaims, @OmitEmpty String group, String policy,
    @OmitEmpty String secretIdsPath) {

  /** A role without secret IDs. */
  public RoleGrant(String issuer, String role, String spiffeId, Map<String, List<String>> boundClaims, String group,
      String policy) {
    this(issuer, role, spiffeId, boundClaims, group, policy, "");
  }
}
