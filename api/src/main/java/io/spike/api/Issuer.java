package io.spike.api;

import java.util.List;
import java.util.Map;

/**
 * A trusted issuer, whose JWTs can be exchanged for tokens. Set exactly one of {@code discoveryUrl}, {@code jwksUrl} and {@code keys}.
 * An AppRole issuer accepts secret IDs instead, and has only a name, a tenant, a type, roles and blocks.
 *
 * @param name the name that logins use; also the Vault auth path, as in {@code auth/NAME/login}
 * @param tenant the tenant that owns the issuer and to which its tokens are restricted; empty for a system issuer
 * @param issuer the required {@code iss} claim
 * @param audiences the accepted {@code aud} claims; at least one
 * @param discoveryUrl the URL under which {@code /.well-known/openid-configuration} is served
 * @param jwksUrl the URL of the signing keys
 * @param keys static signing keys: a JWK set, or public keys in PEM
 * @param caBundle PEM certificates to trust for the URLs; empty for the JDK's trust store
 * @param boundClaims claims that every JWT must match; see {@link IssuerRole}
 * @param subjectClaim the claim that audit records show as the subject; empty for {@code sub}
 * @param clientId the OAuth client that {@code spike login} uses; empty to disable interactive login
 * @param scopes the OAuth scopes that {@code spike login} requests in addition to {@code openid}
 * @param roles the roles that a login can request
 * @param version set by the server; increases with every change
 * @param clientSecret the OAuth client's secret, which only a superuser can set. Responses have {@code (stored)} in its place; send
 *     that text to keep it
 * @param clientSecretPublic whether anyone may get the secret, so that {@code spike login} can send it to the provider itself
 * @param blocks the blocked logins. A write can add subjects, but keeps every stored entry as it is
 * @param type {@code approle} for an AppRole issuer; empty for an issuer of JWTs
 */
@Json(strict = "an issuer")
public record Issuer(String name, @OmitEmpty String tenant, @OmitEmpty String issuer,
    @OmitEmpty List<String> audiences, @OmitEmpty String discoveryUrl, @OmitEmpty String jwksUrl,
    @OmitEmpty String keys, @OmitEmpty String caBundle,
    @OmitEmpty Map<String, List<String>> boundClaims, @OmitEmpty String subjectClaim, @OmitEmpty String clientId,
    @OmitEmpty List<String> scopes, @OmitEmpty List<IssuerRole> roles, @OmitEmpty long version,
    @OmitEmpty String clientSecret, @OmitEmpty boolean clientSecretPublic, @OmitEmpty List<LoginBlock> blocks,
    @OmitEmpty @JsonField(oneOf = "approle") String type) {

  /** The type of an AppRole issuer. */
  public static final String APP_ROLE = "approle";

  /** Stands for the client secret that the server has. */
  public static final String STORED_SECRET = "(stored)";

  /** An issuer without a client secret or blocks. */
  public Issuer(String name, String tenant, String issuer, List<String> audiences, String discoveryUrl, String jwksUrl,
      String keys, String caBundle, Map<String, List<String>> boundClaims, String subjectClaim, String clientId,
      List<String> scopes, List<IssuerRole> roles, long version) {
    this(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims, subjectClaim, clientId,
        scopes, roles, version, "", false, List.of(), "");
  }

  /** An AppRole issuer without roles. */
  public static Issuer appRole(String name, String tenant) {
    return new Issuer(name, tenant, "", List.of(), "", "", "", "", Map.of(), "", "", List.of(), List.of(), 0, "", false,
        List.of(), APP_ROLE);
  }

  public boolean isAppRole() {
    return type.equals(APP_ROLE);
  }

  /** Returns a copy with other roles and another version. */
  public Issuer with(List<IssuerRole> otherRoles, long otherVersion) {
    return new Issuer(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims,
        subjectClaim, clientId, scopes, List.copyOf(otherRoles), otherVersion, clientSecret, clientSecretPublic, blocks,
        type);
  }

  public Issuer withBlocks(List<LoginBlock> others) {
    return new Issuer(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims, subjectClaim,
        clientId, scopes, roles, version, clientSecret, clientSecretPublic, List.copyOf(others), type);
  }

  /** The subjects that are blocked now. */
  public List<String> blockedSubjects() {
    return blocks.stream().filter(block -> block.unblockedAt() == null).map(LoginBlock::subject).toList();
  }

  public Issuer withClientSecret(String other) {
    return new Issuer(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims, subjectClaim,
        clientId, scopes, roles, version, other, clientSecretPublic, blocks, type);
  }

  /** Whether it contains a client secret itself, and not {@link #STORED_SECRET}. */
  public boolean hasLiteralClientSecret() {
    return !clientSecret.isEmpty() && !clientSecret.equals(STORED_SECRET);
  }

  /** Omits the client secret. */
  @Override
  public String toString() {
    return "Issuer[" + name + ", version " + version + "]";
  }
}
