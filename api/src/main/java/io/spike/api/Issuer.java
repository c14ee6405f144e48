package io.spike.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A trusted issuer, whose JWTs can be exchanged for tokens. Set exactly one of {@code discoveryUrl}, {@code jwksUrl} and {@code keys}.
 * An AppRole issuer accepts secret IDs instead, and has only a name, a tenant, a type, roles and blocks.
 *
 * @param name the name that logins use; also the Vault auth path, as in {@code auth/NAME/login}
 * @param tenant the tenant that owns the issuer and to which its tokens are restricted; empty for a system issuer
 * @param issuer the required {@code iss} claim; may be empty with {@code allowMissingIss}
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
 * @param defaultRole the role of a login that names none; empty for the role {@code default}. If it does not exist, such logins fail
 * @param expireAtWarnAfter whether a JWT expires at its claim {@code /kubernetes.io/warnafter} also below feature level 8, from
 *     which that is the default. Kubernetes extends the {@code exp} of a pod's default token to up to a year
 * @param allowMissingIss whether a JWT without an {@code iss} claim is accepted, as Nomad issues them by default
 * @param ignoreWarnAfter whether only {@code exp} counts, for clients that read their token file once
 */
@Json(strict = "an issuer")
public record Issuer(String name, @OmitEmpty String tenant, @OmitEmpty String issuer,
    @OmitEmpty List<String> audiences, @OmitEmpty String discoveryUrl, @OmitEmpty String jwksUrl,
    @OmitEmpty String keys, @OmitEmpty String caBundle,
    @OmitEmpty Map<String, List<String>> boundClaims, @OmitEmpty String subjectClaim, @OmitEmpty String clientId,
    @OmitEmpty List<String> scopes, @OmitEmpty List<IssuerRole> roles, @OmitEmpty long version,
    @OmitEmpty String clientSecret, @OmitEmpty boolean clientSecretPublic, @OmitEmpty List<LoginBlock> blocks,
    @OmitEmpty @JsonField(oneOf = "approle") String type, @OmitEmpty String defaultRole,
    @OmitEmpty boolean expireAtWarnAfter, @OmitEmpty boolean allowMissingIss, @OmitEmpty boolean ignoreWarnAfter) {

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

  /** An issuer without {@linkplain #hasExtendedSettings extended settings} of its own. */
  public Issuer(String name, String tenant, String issuer, List<String> audiences, String discoveryUrl, String jwksUrl,
      String keys, String caBundle, Map<String, List<String>> boundClaims, String subjectClaim, String clientId,
      List<String> scopes, List<IssuerRole> roles, long version, String clientSecret, boolean clientSecretPublic,
      List<LoginBlock> blocks, String type) {
    this(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims, subjectClaim, clientId,
        scopes, roles, version, clientSecret, clientSecretPublic, blocks, type, "", false, false);
  }

  /** An issuer that does not ignore {@code warnafter}. */
  public Issuer(String name, String tenant, String issuer, List<String> audiences, String discoveryUrl, String jwksUrl,
      String keys, String caBundle, Map<String, List<String>> boundClaims, String subjectClaim, String clientId,
      List<String> scopes, List<IssuerRole> roles, long version, String clientSecret, boolean clientSecretPublic,
      List<LoginBlock> blocks, String type, String defaultRole, boolean expireAtWarnAfter, boolean allowMissingIss) {
    this(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims, subjectClaim, clientId,
        scopes, roles, version, clientSecret, clientSecretPublic, blocks, type, defaultRole, expireAtWarnAfter,
        allowMissingIss, false);
  }

  /** An AppRole issuer without roles. */
  public static Issuer appRole(String name, String tenant) {
    return builder(name).tenant(tenant).type(APP_ROLE).build();
  }

  public boolean isAppRole() {
    return type.equals(APP_ROLE);
  }

  public Optional<IssuerRole> findRole(String roleName) {
    return roles.stream().filter(role -> role.name().equals(roleName)).findFirst();
  }

  /** The name of the role that a login gets if it names none. */
  public String effectiveDefaultRole() {
    return defaultRole.isEmpty() ? IssuerRole.DEFAULT : defaultRole;
  }

  /**
   * Whether it has a setting that releases up to 0.3.0 cannot parse: {@code defaultRole}, {@code expireAtWarnAfter},
   * {@code ignoreWarnAfter}, {@code allowMissingIss}, or a role's {@code tokenCreation}.
   */
  public boolean hasExtendedSettings() {
    return !equals(withoutExtendedSettings());
  }

  public Issuer withoutExtendedSettings() {
    return toBuilder().defaultRole("").expireAtWarnAfter(false).ignoreWarnAfter(false).allowMissingIss(false)
        .roles(roles.stream().map(role -> role.withTokenCreation("")).toList()).build();
  }

  /** Returns a copy with other roles and another version. */
  public Issuer with(List<IssuerRole> otherRoles, long otherVersion) {
    return toBuilder().roles(otherRoles).version(otherVersion).build();
  }

  public Issuer withBlocks(List<LoginBlock> others) {
    return toBuilder().blocks(others).build();
  }

  /** The subjects that are blocked now. */
  public List<String> blockedSubjects() {
    return blocks.stream().filter(block -> block.unblockedAt() == null).map(LoginBlock::subject).toList();
  }

  public Issuer withClientSecret(String other) {
    return toBuilder().clientSecret(other).build();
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

  /** Returns a builder of a system issuer of JWTs that has only a name. */
  public static Builder builder(String name) {
    return new Issuer(name, "", "", List.of(), "", "", "", "", Map.of(), "", "", List.of(), List.of(), 0).toBuilder();
  }

  /** Returns a builder that starts with these values. */
  public Builder toBuilder() {
    return new Builder(this);
  }

  /** Sets the components of an {@link Issuer} by name. Not thread-safe. */
  public static final class Builder {
    private String name;
    private String tenant;
    private String issuer;
    private List<String> audiences;
    private String discoveryUrl;
    private String jwksUrl;
    private String keys;
    private String caBundle;
    private Map<String, List<String>> boundClaims;
    private String subjectClaim;
    private String clientId;
    private List<String> scopes;
    private List<IssuerRole> roles;
    private long version;
    private String clientSecret;
    private boolean clientSecretPublic;
    private List<LoginBlock> blocks;
    private String type;
    private String defaultRole;
    private boolean expireAtWarnAfter;
    private boolean allowMissingIss;
    private boolean ignoreWarnAfter;

    private Builder(Issuer base) {
      name = base.name;
      tenant = base.tenant;
      issuer = base.issuer;
      audiences = base.audiences;
      discoveryUrl = base.discoveryUrl;
      jwksUrl = base.jwksUrl;
      keys = base.keys;
      caBundle = base.caBundle;
      boundClaims = base.boundClaims;
      subjectClaim = base.subjectClaim;
      clientId = base.clientId;
      scopes = base.scopes;
      roles = base.roles;
      version = base.version;
      clientSecret = base.clientSecret;
      clientSecretPublic = base.clientSecretPublic;
      blocks = base.blocks;
      type = base.type;
      defaultRole = base.defaultRole;
      expireAtWarnAfter = base.expireAtWarnAfter;
      allowMissingIss = base.allowMissingIss;
      ignoreWarnAfter = base.ignoreWarnAfter;
    }

    public Builder name(String name) {
      this.name = name;
      return this;
    }

    public Builder tenant(String tenant) {
      this.tenant = tenant;
      return this;
    }

    public Builder issuer(String issuer) {
      this.issuer = issuer;
      return this;
    }

    public Builder audiences(List<String> audiences) {
      this.audiences = List.copyOf(audiences);
      return this;
    }

    public Builder discoveryUrl(String discoveryUrl) {
      this.discoveryUrl = discoveryUrl;
      return this;
    }

    public Builder jwksUrl(String jwksUrl) {
      this.jwksUrl = jwksUrl;
      return this;
    }

    public Builder keys(String keys) {
      this.keys = keys;
      return this;
    }

    public Builder caBundle(String caBundle) {
      this.caBundle = caBundle;
      return this;
    }

    public Builder boundClaims(Map<String, List<String>> boundClaims) {
      this.boundClaims = boundClaims;
      return this;
    }

    public Builder subjectClaim(String subjectClaim) {
      this.subjectClaim = subjectClaim;
      return this;
    }

    public Builder clientId(String clientId) {
      this.clientId = clientId;
      return this;
    }

    public Builder scopes(List<String> scopes) {
      this.scopes = List.copyOf(scopes);
      return this;
    }

    public Builder roles(List<IssuerRole> roles) {
      this.roles = List.copyOf(roles);
      return this;
    }

    public Builder version(long version) {
      this.version = version;
      return this;
    }

    public Builder clientSecret(String clientSecret) {
      this.clientSecret = clientSecret;
      return this;
    }

    public Builder clientSecretPublic(boolean clientSecretPublic) {
      this.clientSecretPublic = clientSecretPublic;
      return this;
    }

    public Builder blocks(List<LoginBlock> blocks) {
      this.blocks = List.copyOf(blocks);
      return this;
    }

    public Builder type(String type) {
      this.type = type;
      return this;
    }

    public Builder defaultRole(String defaultRole) {
      this.defaultRole = defaultRole;
      return this;
    }

    public Builder expireAtWarnAfter(boolean expireAtWarnAfter) {
      this.expireAtWarnAfter = expireAtWarnAfter;
      return this;
    }

    public Builder allowMissingIss(boolean allowMissingIss) {
      this.allowMissingIss = allowMissingIss;
      return this;
    }

    public Builder ignoreWarnAfter(boolean ignoreWarnAfter) {
      this.ignoreWarnAfter = ignoreWarnAfter;
      return this;
    }

    public Issuer build() {
      return new Issuer(name, tenant, issuer, audiences, discoveryUrl, jwksUrl, keys, caBundle, boundClaims,
          subjectClaim, clientId, scopes, roles, version, clientSecret, clientSecretPublic, blocks, type, defaultRole,
          expireAtWarnAfter, allowMissingIss, ignoreWarnAfter);
    }
  }
}
