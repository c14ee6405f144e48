package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a JWT or OIDC method. */
record JwtConverter(IssuerOverrides overrides, VaultIdentities identities, VaultPolicies policies, ImportTarget target,
    ImportReport report) {
  /** Fields of a role that do not restrict who can log in. */
  static final Set<String> NON_RESTRICTING_FIELDS = Set.of("role_type", "user_claim", "user_claim_json_pointer",
      "groups_claim",
      "claim_mappings", "bound_claims_type", "clock_skew_leeway", "expiration_leeway", "not_before_leeway",
      "allowed_redirect_uris",
      "oidc_scopes", "verbose_oidc_logging", "callback_mode", "poll_interval");

  private static final Set<String> BINDINGS = Set.of("bound_audiences", "bound_subject", "bound_claims");
  private static final Set<String> METHOD_FIELDS = Set.of("oidc_discovery_url", "oidc_discovery_ca_pem",
      "oidc_client_id",
      "oidc_response_mode", "oidc_response_types", "jwks_url", "jwks_ca_pem", "jwt_validation_pubkeys",
      "jwt_supported_algs",
      "bound_issuer", "default_role", "namespace_in_state", "provider_config", "status",
      "unsupported_critical_cert_extensions");
  private static final String SUBJECT = "sub";

  /** What an issuer has once, and Vault in each role. */
  private record Shared(String subjectClaim, String groupsClaim) {}

  ConvertedMethod convert(VaultAuthMethod method, VaultFields config, Map<String, VaultFields> all) {
    List<VaultRole> converted = new ArrayList<>();
    SortedMap<String, VaultFields> roles = new TreeMap<>();
    all.forEach((name, role) -> {
      if (SvidRoles.findObstacle(method, role, identities).isEmpty())
        converted.add(SvidRoles.convert(method, name, role));
      else
        roles.put(name, role);
    });
    List<String> userClaims = roles.values().stream().map(role -> role.text("user_claim")).distinct().toList();
    Shared shared = new Shared(userClaims.size() == 1 ? userClaims.getFirst() : SUBJECT,
        roles.values().stream().map(role -> role.text("groups_claim")).filter(claim -> !claim.isEmpty()).findFirst()
            .orElse(""));
    roles.forEach((name, role) -> findObstacle(method, config, role, shared).ifPresentOrElse(
        obstacle -> report.skipRole(method.name() + "/" + name, obstacle),
        () -> converted.add(claims(method, config, name, role, shared).toRole(method, name, role, target))));
    String defaultRole = config.text("default_role");
    reportEmailRoles(method, converted);
    return new ConvertedMethod(method,
        roles.isEmpty() ? null : issuer(method, config, roles.values(), shared).orElse(null), converted, defaultRole,
        identities.disabledAliasesAt(method.accessor()).stream().map(alias -> alias.text("name")).toList());
  }

  private void reportEmailRoles(VaultAuthMethod method, List<VaultRole> roles) {
    List<String> names = roles.stream().filter(role -> role.login() != null && needsVerifiedEmail(role.login()))
        .map(VaultRole::fullName).toList();
    if (!names.isEmpty())
      report.warn("auth method " + method.name() + "/",
          "unlike Vault, SPIKE rejects a JWT with email_verified=false if its"
              + " role uses the claim email; check that the provider verifies the addresses for "
              + String.join(", ", names));
  }

  /** False if the role binds {@code email_verified}, so that Vault checks it too. */
  private static boolean needsVerifiedEmail(IssuerRole role) {
    return !role.boundClaims().containsKey("email_verified") && Stream.of("email", "/email")
        .anyMatch(claim -> role.boundClaims().containsKey(claim) || role.spiffeId().contains("{" + claim + "|"));
  }

  private Optional<Issuer> issuer(VaultAuthMethod method, VaultFields config, Collection<VaultFields> roles,
      Shared shared) {
    String what = "auth method " + method.name() + "/";
    List<String> unsupported = config.findConditions(METHOD_FIELDS::contains);
    if (config.isEmpty() || !unsupported.isEmpty()) {
      report.skip(what,
          config.isEmpty()
              ? "it has no readable configuration"
              : "it sets " + String.join(", ", unsupported) + ", which SPIKE does not support");
      return Optional.empty();
    }
    if (!config.object("provider_config").isEmpty())
      report.skip("provider_config of " + what, "SPIKE reads claims and groups only from the ID token");
    boolean isInteractive = roles.stream().anyMatch(JwtConverter::isInteractive);
    if (isInteractive)
      report.warn(what,
          "claims must be in the ID token, which also logs in without a browser here, so share the client with no other application");
    if (!shared.groupsClaim.isEmpty())
      report.warn(what, "a role that reads groups rejects a JWT whose list of groups is empty");
    if (!config.texts("jwt_supported_algs").isEmpty())
      report.warn(what,
          "jwt_supported_algs is not imported: SPIKE accepts every RSA and ECDSA algorithm with the issuer's keys");
    if (roles.stream().anyMatch(role -> !role.findConditions(name -> !name.endsWith("_leeway")).isEmpty()))
      report.warn(what, "the leeway of its roles is not imported: SPIKE tolerates one minute of clock skew");
    if (identities.entitiesAt(method.accessor()).stream().anyMatch(entity -> !entity.policies().isEmpty())
        || policies.usesTemplate(policies.all().keySet(), method.aliasTemplate() + "name")
        || !identities.groupsAt(method.accessor()).isEmpty())
      report.warn(what,
          "the names of users and groups are case-sensitive here; check that the provider spells them as Vault's aliases do");
    if (config.texts("jwt_supported_algs").contains("EdDSA"))
      report.skip("EdDSA of " + what, "SPIKE verifies only RSA and ECDSA signatures");
    String discoveryUrl = config.text("oidc_discovery_url");
    Optional<Issuer> issuer = overrides.applyTo(Issuer.builder(method.name()).tenant(target.tenant())
        .issuer(config.text("bound_issuer").isEmpty() ? discoveryUrl : config.text("bound_issuer"))
        .discoveryUrl(discoveryUrl)
        .jwksUrl(config.text("jwks_url")).keys(String.join("\n", config.texts("jwt_validation_pubkeys")))
        .caBundle(config.text(discoveryUrl.isEmpty() ? "jwks_ca_pem" : "oidc_discovery_ca_pem"))
        .subjectClaim(shared.subjectClaim.equals(SUBJECT) ? "" : shared.subjectClaim)
        .clientId(isInteractive ? config.text("oidc_client_id") : "")
        .scopes(roles.stream().filter(JwtConverter::isInteractive).flatMap(role -> role.texts("oidc_scopes").stream())
            .flatMap(scopes -> Stream.of(scopes.split("[ ,]+", -1))).filter(scope -> !scope.matches("|openid"))
            .distinct().sorted().toList())
        .build());
    if (issuer.isEmpty())
      report.addStep(what,
          "Vault accepts any 'iss' claim, and SPIKE needs one; import again with --issuer " + method.name()
              + "=ISS, or with "
              + IssuerOverrides.ALLOW_MISSING_ISS + " " + method.name()
              + " if its JWTs have none, as with Nomad's defaults");
    return issuer;
  }

  private static boolean isInteractive(VaultFields role) {
    return role.text("role_type").equals("oidc");
  }

  private Optional<String> findObstacle(VaultAuthMethod method, VaultFields config, VaultFields role, Shared shared) {
    List<String> conditions = new ArrayList<>(role.findConditions(
        name -> BINDINGS.contains(name) || NON_RESTRICTING_FIELDS.contains(name)
            || TokenSettings.FIELDS.contains(name)));
    VaultFields bound = role.object("bound_claims");
    Stream<String> literals = Stream.concat(
        Stream.concat(audiences(method, config, role).stream(), role.texts("bound_subject").stream()),
        role.text("bound_claims_type").equals("glob")
            ? Stream.empty()
            : bound.names().stream().flatMap(name -> bound.texts(name).stream()));
    if (literals.anyMatch(value -> value.contains("*")))
      conditions.add("a literal * in a bound value");
    if (bound.names().contains(ClaimRole.AUDIENCE) || bound.names().contains("/" + SUBJECT))
      conditions.add("a bound claim that points to aud or sub");
    if (!conditions.isEmpty())
      return Optional.of("it sets " + String.join(", ", conditions) + ", which SPIKE does not support");
    if (audiences(method, config, role).isEmpty())
      return Optional.of(isInteractive(role)
          ? "its bound audiences lack the client ID"
          : "SPIKE needs an audience; add one to its JWTs, and import again with --audience " + method.name() + "=AUD");
    if (!role.text("user_claim").equals(shared.subjectClaim)
        && !identities.disabledAliasesAt(method.accessor()).isEmpty())
      return Optional.of("disabled entities cannot be blocked, because the method's roles have different user claims");
    return Optional.empty();
  }

  private List<String> audiences(VaultAuthMethod method, VaultFields config, VaultFields role) {
    List<String> bound = role.texts("bound_audiences");
    if (isInteractive(role))
      return config.texts("oidc_client_id").stream().filter(client -> bound.isEmpty() || bound.contains(client))
          .toList();
    return bound.isEmpty() ? Optional.ofNullable(overrides.audiences().get(method.name())).stream().toList() : bound;
  }

  private ClaimRole claims(VaultAuthMethod method, VaultFields config, String name, VaultFields role, Shared shared) {
    Map<String, List<String>> bound = new HashMap<>(Map.of(ClaimRole.AUDIENCE, audiences(method, config, role)));
    VaultFields boundInVault = role.object("bound_claims");
    boundInVault.names().forEach(claim -> bound.put(claim, boundInVault.texts(claim)));
    role.texts("bound_subject")
        .forEach(subject -> bound.put(bound.containsKey(SUBJECT) ? "/" + SUBJECT : SUBJECT, List.of(subject)));
    // Vault rejects a JWT that lacks the groups claim.
    role.texts("groups_claim").forEach(claim -> bound.putIfAbsent(claim, List.of("*")));
    boolean hasGroups = role.texts("groups_claim").contains(shared.groupsClaim);
    if (!hasGroups && !role.text("groups_claim").isEmpty())
      report.skip("groups of role " + method.name() + "/" + name,
          "an issuer reads groups from one claim, which is " + shared.groupsClaim);
    SequencedMap<String, String> claims = new LinkedHashMap<>(Map.of("user", role.text("user_claim")));
    if (hasGroups && !claims.containsValue(shared.subjectClaim))
      claims.put(SUBJECT, SUBJECT);
    Map<String, String> alias = new HashMap<>(Map.of("name", RoleIds.reference("user"), "metadata.role", name));
    VaultFields mappings = role.object("claim_mappings");
    for (String claim : mappings.names()) {
      String field = "metadata." + mappings.text(claim);
      if (claim.equals(role.text("user_claim"))) {
        alias.put(field, RoleIds.reference("user"));
      } else if (policies.usesTemplate(VaultPolicies.ofRole(role), method.aliasTemplate() + field)) {
        String variable = "claim" + claims.size();
        claims.put(variable, claim);
        alias.put(field, RoleIds.reference(variable));
        report.warn("role " + method.name() + "/" + name,
            "its JWTs need the claim " + claim + ", which a policy template uses");
      }
    }
    return new ClaimRole(claims, alias, bound, hasGroups ? shared.groupsClaim : "");
  }
}
