package io.spike.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the JWTs or secret IDs of an issuer to a SPIFFE ID.
 *
 * @param name the name that a login requests; a login that names no role uses the issuer's default role
 * @param spiffeId a SPIFFE ID, or its path in the cluster's trust domain. A whole segment can be a claim in braces
 * @param boundClaims for each claim, given by name or as a JSON pointer, the accepted values; {@code *} matches any text
 * @param tokenType the type of its tokens; empty for batch tokens from Vault logins and service tokens from native logins
 * @param ttlSeconds the token TTL, or the period of a periodic token; 0 for the node's default, which is also the maximum
 * @param maxTtlSeconds the limit for renewals; 0 for 24 hours, or for no limit if the tokens are periodic
 * @param id set by the server. A token is valid only while its role keeps this ID
 * @param groupsClaim the claim that lists the caller's groups, by name or as a JSON pointer; empty for no groups
 * @param appRole only for a role of an AppRole issuer, where the server supplies defaults
 * @param groupsFilter the groups to keep from the claim; {@code *} matches any text. Empty for all
 * @param tokenCreation whether its tokens may create further tokens at Vault's {@code auth/token/create}; empty denies
 *     it from feature level 8
 */
@Json(strict = "a role")
public record IssuerRole(String name, String spiffeId, @OmitEmpty Map<String, List<String>> boundClaims,
    @OmitEmpty @JsonField(oneOf = {
        "batch", "service", "periodic"}) String tokenType,
    @OmitEmpty @JsonField(min = 0) long ttlSeconds, @OmitEmpty @JsonField(min = 0) long maxTtlSeconds,
    @OmitEmpty long id, @OmitEmpty String groupsClaim, @OmitEmpty @Nullable AppRoleSettings appRole,
    @OmitEmpty List<String> groupsFilter, @OmitEmpty @JsonField(oneOf = {"allow", "deny"}) String tokenCreation) {

  /** The role of a login that names none, unless the issuer has another default role. */
  public static final String DEFAULT = "default";
  /** A value of {@code tokenCreation}. */
  public static final String ALLOW = "allow";
  /** A value of {@code tokenCreation}. Unlike an empty one, it records that someone has decided. */
  public static final String DENY = "deny";

  /** A role without groups. */
  public IssuerRole(String name, String spiffeId, Map<String, List<String>> boundClaims, String tokenType,
      long ttlSeconds, long maxTtlSeconds, long id) {
    this(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, "");
  }

  /** A role of an issuer of JWTs. */
  public IssuerRole(String name, String spiffeId, Map<String, List<String>> boundClaims, String tokenType,
      long ttlSeconds, long maxTtlSeconds, long id, String groupsClaim) {
    this(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, groupsClaim, null);
  }

  /** A role without a groups filter. */
  public IssuerRole(String name, String spiffeId, Map<String, List<String>> boundClaims, String tokenType,
      long ttlSeconds, long maxTtlSeconds, long id, String groupsClaim, @Nullable AppRoleSettings appRole) {
    this(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, groupsClaim, appRole, List.of());
  }

  /** A role that does not mention token creation. */
  public IssuerRole(String name, String spiffeId, Map<String, List<String>> boundClaims, String tokenType,
      long ttlSeconds, long maxTtlSeconds, long id, String groupsClaim, @Nullable AppRoleSettings appRole,
      List<String> groupsFilter) {
    this(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, groupsClaim, appRole, groupsFilter, "");
  }

  /** The path of the SPIFFE ID that a role of an AppRole issuer gets unless another is requested. */
  public static String defaultAppRoleId(String tenant, String issuer, String role) {
    return (tenant.isEmpty() ? "" : "/tenant/" + tenant) + "/workload/" + issuer + "/" + role;
  }

  public AppRoleSettings appRoleOrDefaults() {
    return appRole == null ? AppRoleSettings.DEFAULTS : appRole;
  }

  public IssuerRole withAppRole(AppRoleSettings other) {
    return new IssuerRole(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, groupsClaim, other,
        groupsFilter, tokenCreation);
  }

  public IssuerRole withId(long other) {
    return new IssuerRole(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, other, groupsClaim,
        appRole, groupsFilter, tokenCreation);
  }

  public IssuerRole withTokenCreation(String other) {
    return new IssuerRole(name, spiffeId, boundClaims, tokenType, ttlSeconds, maxTtlSeconds, id, groupsClaim, appRole,
        groupsFilter, other);
  }

  /** Below feature level 8, a role that does not mention token creation can create tokens too. */
  public boolean canCreateTokens() {
    return tokenCreation.equals(ALLOW);
  }
}
