package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.ExternalTls;
import io.spike.identity.Roles;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates definitions of trusted JWT issuers, and decides which changes need a superuser instead of the tenant's
 * administrator (its "pilot").
 *
 * @param maxTtl the longest TTL that this node gives a token
 * @param maxRenewal the longest that this node lets a token be renewed, unless it is periodic
 */
public record IssuerRules(Roles trustRoots, Duration maxTtl, Duration maxRenewal) {

  static final int MAX_ISSUERS = 100;
  static final int MAX_ROLES = 500;
  static final int MAX_BYTES = 256 << 10;

  private static final Set<String> TOKEN_TYPES = Set.of("", "batch", "service", "periodic");
  private static final Pattern SELECTOR = Pattern.compile("[!-~]{1,200}");

  /** Throws a 400 that names the first invalid field. Fetches nothing. */
  void validate(Issuer issuer) throws Failure {
    require(IssuerNames.isValidIssuerName(issuer.name()), "an issuer's name must be " + IssuerNames.NAME_RULE
        + "; it may have up to three such segments, and cannot start with token, cert, spiffe or tenants");
    require(
        issuer.roles().size() <= MAX_ROLES && IssuerRegistry.encode(issuer.withBlocks(List.of())).length <= MAX_BYTES,
        "an issuer is limited to " + MAX_ROLES + " roles and " + MAX_BYTES + " bytes");
    if (issuer.isAppRole()) {
      AppRoleRules.validate(issuer);
    } else {
      validateJwtSettings(issuer);
    }
    Set<String> names = new HashSet<>();
    for (IssuerRole role : issuer.roles()) {
      require(IssuerNames.isValidRoleName(role.name()), "a role's name must be " + IssuerNames.NAME_RULE);
      require(names.add(role.name()), "role '" + role.name() + "' is defined twice");
      validate(issuer, role);
    }
  }

  private static void validateJwtSettings(Issuer issuer) throws Failure {
    require(issuer.type().isEmpty(), "type must be " + Issuer.APP_ROLE + ", or be omitted for an issuer of JWTs");
    require(issuer.roles().stream().allMatch(role -> role.appRole() == null),
        "only the roles of an AppRole issuer have a role ID and secret IDs");
    require(!issuer.issuer().isBlank()
        || (issuer.issuer().isEmpty() && issuer.allowMissingIss() && issuer.discoveryUrl().isEmpty()
            && issuer.clientId().isEmpty()),
        "issuer is required: it is the 'iss' claim that JWTs must have. If they have none, set allowMissingIss, with jwksUrl or keys");
    // As in Vault, the role need not exist, so that deleting it sends its logins to no other role.
    require(issuer.defaultRole().isEmpty() || IssuerNames.isValidClaimedName(issuer.defaultRole()),
        "defaultRole must be the name of a role");
    require(!issuer.audiences().isEmpty() && issuer.audiences().stream().noneMatch(String::isBlank),
        "an audience is required, so that JWTs meant for other services are rejected");
    require(issuer.subjectClaim().isEmpty() || SELECTOR.matcher(issuer.subjectClaim()).matches(),
        "subjectClaim must be a claim's name or a JSON pointer");
    require(!issuer.expireAtWarnAfter() || !issuer.ignoreWarnAfter(),
        "set either expireAtWarnAfter or ignoreWarnAfter");
    validateKeys(issuer);
    validateClaims("", issuer.boundClaims());
    validateClient(issuer);
  }

  private static void validateKeys(Issuer issuer) throws Failure {
    require(Stream.of(issuer.discoveryUrl(), issuer.jwksUrl(), issuer.keys()).filter(s -> !s.isEmpty()).count() == 1,
        "set exactly one of discoveryUrl, jwksUrl and keys");
    requireParseable("discoveryUrl", issuer.discoveryUrl(), KeyLocation::parseUrl);
    requireParseable("jwksUrl", issuer.jwksUrl(), KeyLocation::parseUrl);
    requireParseable("keys", issuer.keys(), PublicKeys::parseStatic);
    requireParseable("caBundle", issuer.caBundle(), ExternalTls::trusting);
    require(issuer.caBundle().isEmpty() || issuer.keys().isEmpty() || !issuer.clientId().isEmpty(),
        "caBundle has no effect with static keys; omit it");
  }

  private static void validateClient(Issuer issuer) throws Failure {
    if (issuer.clientSecret().isEmpty()) {
      require(!issuer.clientSecretPublic(), "clientSecretPublic has no effect without clientSecret");
    } else {
      require(!issuer.clientId().isEmpty() && !issuer.discoveryUrl().isEmpty(),
          "clientSecret needs clientId and discoveryUrl");
      require(issuer.clientSecret().matches("[ -~]{1,1024}"),
          "clientSecret must be one line of at most 1024 ASCII characters");
    }
    if (issuer.clientId().isEmpty()) {
      require(issuer.scopes().isEmpty(), "scopes have no effect without clientId");
      return;
    }
    require(issuer.audiences().contains(issuer.clientId()),
        "clientId must be one of the audiences, because it is the audience of ID tokens");
    require(issuer.scopes().stream().allMatch(scope -> SELECTOR.matcher(scope).matches()),
        "a scope cannot be empty or contain spaces");
    requireParseable("issuer", issuer.issuer(), KeyLocation::parseUrl);
  }

  private static void validateClaims(String errorPrefix, Map<String, List<String>> claims) throws Failure {
    for (Map.Entry<String, List<String>> claim : claims.entrySet()) {
      require(SELECTOR.matcher(claim.getKey()).matches(),
          errorPrefix + "a bound claim must be a claim's name or a JSON pointer");
      require(!claim.getValue().isEmpty(), errorPrefix + "bound claim '" + claim.getKey() + "' has no values");
    }
  }

  private void validate(Issuer issuer, IssuerRole role) throws Failure {
    String errorPrefix = "role '" + role.name() + "': ";
    validateClaims(errorPrefix, role.boundClaims());
    require(!role.spiffeId().isEmpty() && role.spiffeId().chars().allMatch(c -> c > ' ' && c <= '~'),
        errorPrefix + "spiffeId is required, and cannot contain spaces or non-ASCII characters");
    requireParseable(errorPrefix + "spiffeId", role.spiffeId(), _ -> new IssuerRoleBinding(role, trustRoots));
    String error = new IssuerRoleBinding(role, trustRoots).validationError(issuer);
    require(error == null, errorPrefix + error);
    require(role.groupsFilter().isEmpty() || !role.groupsClaim().isEmpty(),
        errorPrefix + "groupsFilter has no effect without groupsClaim");
    if (!role.groupsClaim().isEmpty()) {
      validateGroups(errorPrefix, issuer, role);
    }
    require(TOKEN_TYPES.contains(role.tokenType()), errorPrefix + "tokenType must be batch, service or periodic");
    require(List.of("", IssuerRole.ALLOW, IssuerRole.DENY).contains(role.tokenCreation()),
        errorPrefix + "tokenCreation must be allow or deny");
    require(role.ttlSeconds() >= 0 && role.ttlSeconds() <= maxTtl.toSeconds(),
        errorPrefix + "the TTL must be at most " + maxTtl.toSeconds()
            + " seconds; SPIKE_NEXUS_TOKEN_TTL sets this limit");
    require(role.maxTtlSeconds() == 0
        || (role.maxTtlSeconds() >= Math.max(1, role.ttlSeconds()) && role.maxTtlSeconds() <= maxRenewal.toSeconds()),
        errorPrefix + "the maximum TTL must be between the TTL and " + maxRenewal.toSeconds() + " seconds");
  }

  private void validateGroups(String errorPrefix, Issuer issuer, IssuerRole role) throws Failure {
    IssuerRoleBinding binding = new IssuerRoleBinding(role, trustRoots);
    require(SELECTOR.matcher(role.groupsClaim()).matches(),
        errorPrefix + "groupsClaim must be a claim's name or a JSON pointer");
    require(
        issuer.roles().stream().map(IssuerRole::groupsClaim)
            .allMatch(claim -> claim.isEmpty() || claim.equals(role.groupsClaim())),
        errorPrefix + "an issuer's roles share its groups; use the same groupsClaim in all roles that have one");
    require(
        role.groupsFilter().size() <= ClaimedGroups.MAX_GROUPS
            && role.groupsFilter().stream().allMatch(IssuerNames::isValidClaimedName),
        errorPrefix + "groupsFilter can have " + ClaimedGroups.MAX_GROUPS + " patterns, each "
            + IssuerNames.CLAIMED_NAME_RULE);
    require(
        issuer.roles().stream()
            .allMatch(other -> other.groupsClaim().isEmpty() || other.groupsFilter().equals(role.groupsFilter())),
        errorPrefix
            + "an issuer's roles share its groups; give all roles with a groupsClaim the same groupsFilter, with 'spike auth issuer apply'");
    require(!binding.isPrivileged(),
        errorPrefix + "a built-in role cannot have groups; omit groupsClaim, and bind the group as a claim");
    require(binding.identifiesSubject(issuer.subjectClaim()), errorPrefix + "people who share a SPIFFE ID would share"
        + " their groups; build the ID from 'sub' or the issuer's subject claim, as in /people/{sub|escape}");
    require(!role.tokenType().equals("periodic") || role.maxTtlSeconds() > 0,
        errorPrefix + "a periodic token would keep its groups indefinitely; set a maximum TTL");
  }

  /**
   * Throws a 400 if a new or changed role admits a public service's other customers. A role that keeps its ID passes, so
   * that one which an earlier version accepted does not block a change of the keys or of other roles.
   */
  static void requireOutsidersExcluded(@Nullable Issuer old, Issuer requested) throws Failure {
    for (IssuerRole role : requested.roles()) {
      Optional<PublicIdentityProvider> service = PublicIdentityProvider.findIfAdmitsOutsiders(requested, role);
      if (service.isPresent()
          && (old == null || old.roles().stream().noneMatch(previous -> previous.id() == role.id()))) {
        throw Failure.badRequest("role '" + role.name() + "': " + service.get().advice());
      }
    }
  }

  /** Whether it yields a pilot or an auditor. */
  boolean isPrivileged(IssuerRole role) {
    return new IssuerRoleBinding(role, trustRoots).isPrivileged();
  }

  /** Why only a superuser may replace {@code old} with {@code requested}; empty if a tenant's pilot may. */
  Optional<String> superuserOnlyReason(@Nullable Issuer old, Issuer requested, List<Issuer> systemIssuers) {
    Optional<KeyLocation> location = KeyLocation.of(requested);
    if (location.isPresent() && (old == null || !location.equals(KeyLocation.of(old)))) {
      return Optional.of("only a superuser can set URLs that the server fetches; use static keys instead");
    }
    if (!requested.clientId().isEmpty() && Stream.concat(Stream.ofNullable(old), systemIssuers.stream())
        .noneMatch(approved -> ProviderTrust.hasSameProvider(approved, requested))) {
      return Optional.of("only a superuser can choose the provider at which people sign in; omit the client ID, or use"
          + " the provider URL and CA of a system issuer that has one");
    }
    boolean sameTrust = old != null && old.with(List.of(), 0).equals(requested.with(List.of(), 0));
    for (IssuerRole role : requested.roles()) {
      if (isPrivileged(role) && !(sameTrust && old != null && old.roles().contains(role))) {
        return Optional.of("role '" + role.name() + "' grants a pilot or auditor role, so only a superuser can change"
            + " it or the issuer's own settings");
      }
    }
    return Optional.empty();
  }

  @FunctionalInterface
  private interface Parser {
    Object parse(String text) throws IOException;
  }

  private static void requireParseable(String field, String text, Parser parser) throws Failure {
    try {
      if (!text.isEmpty()) {
        var _ = parser.parse(text);
      }
    } catch (IllegalArgumentException | IOException e) {
      throw Failure.badRequest(field + " is invalid: " + e.getMessage());
    }
  }

  static void require(boolean condition, String message) throws Failure {
    if (!condition) {
      throw Failure.badRequest(message);
    }
  }
}
