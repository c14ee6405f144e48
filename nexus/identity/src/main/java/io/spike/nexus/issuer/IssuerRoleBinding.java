package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.store.policy.IdShape;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A login role of a trusted JWT issuer, which maps a JWT's claims to a SPIFFE ID through a template. Ensures that
 * claims cannot add privileges. Immutable.
 */
final class IssuerRoleBinding {

  private final IssuerRole role;
  private final IdentityTemplate template;
  private final Roles trustRoots;
  private final Privileges privileges;

  /** What an ID may do without any policy. */
  private record Privileges(Set<Role> roles, Optional<Scope> scope) {

    static Privileges of(Roles trustRoots, SpiffeId id) {
      return new Privileges(trustRoots.of(id), Principal.of(trustRoots, id).scope());
    }
  }

  /** Throws {@link IllegalArgumentException} if the template is malformed. */
  IssuerRoleBinding(IssuerRole role, Roles trustRoots) {
    this.role = role;
    this.template = IdentityTemplate.parse(role.spiffeId(), trustRoots.trustDomain());
    this.trustRoots = trustRoots;
    this.privileges = Privileges.of(trustRoots, template.prefix());
  }

  IssuerRole role() {
    return role;
  }

  IdentityTemplate template() {
    return template;
  }

  /** Whether the template's literal segments name a built-in role or a scope. */
  boolean isPrivileged() {
    return !privileges.roles.isEmpty() || privileges.scope.isPresent();
  }

  /**
   * Whether JWTs that differ in one of these claims get separate identities, which have no permissions by default. A
   * tenant's identities do not qualify, because policy templates cover all of them.
   */
  boolean givesDistinctIdentitiesPer(List<String> claims) {
    return !isPrivileged() && !template.prefix().isAtOrBelow(new SpiffeId(template.prefix().trustDomain(), "/tenant"))
        && claims.stream().anyMatch(template::distinguishes);
  }

  /** Whether a bound claim of the role or of its issuer excludes any JWT. */
  boolean hasRestrictiveClaim(Map<String, List<String>> issuerClaims) {
    return excludesAnyJwt(role.boundClaims()) || excludesAnyJwt(issuerClaims);
  }

  /** Whether {@code email} decides the identity or the login, although {@code email_verified} may be absent. */
  boolean trustsUnverifiedEmail(Map<String, List<String>> issuerClaims) {
    Set<String> bound = Stream.concat(issuerClaims.keySet().stream(), role.boundClaims().keySet().stream())
        .map(JwtClaims::claimName).collect(Collectors.toSet());
    // JwtClaims rejects every value but true, so it is enough that the claim must be present.
    return (template.uses("email") || bound.contains("email")) && !bound.contains("email_verified");
  }

  IdShape shape(Map<String, List<String>> issuerClaims) {
    return template.shape(List.of(role.boundClaims(), issuerClaims));
  }

  SpiffeId exampleId() {
    return template.example();
  }

  /** Whether the role gives this ID, which it can yield, only to this subject. */
  boolean isIdOf(SpiffeId id, String subjectClaim, String subject) {
    return template.isBuiltFrom(id, JwtClaims.claimName(subjectClaim), subject);
  }

  /** The subject to which the role gives this ID, which it can yield; empty if the ID does not show it. */
  Optional<String> subjectIn(SpiffeId id, String subjectClaim) {
    return template.valueIn(id, JwtClaims.claimName(subjectClaim));
  }

  /** Whether the role binds the subject claim to other values. Ignores case, as the records of logins do. */
  boolean excludesSubject(String subjectClaim, String subject) {
    return role.boundClaims().entrySet().stream()
        .filter(bound -> JwtClaims.claimName(bound.getKey()).equals(JwtClaims.claimName(subjectClaim)))
        .anyMatch(bound -> bound.getValue().stream()
            .noneMatch(
                pattern -> JwtClaims.matches(pattern.toLowerCase(Locale.ROOT), subject.toLowerCase(Locale.ROOT))));
  }

  /** The ID for these claims, whether or not the role accepts them; empty if they yield none. */
  Optional<SpiffeId> idFrom(JwtClaims claims) {
    try {
      return Optional.of(template.expand(claims));
    } catch (InvalidJwtException _) {
      return Optional.empty();
    }
  }

  /** Whether the ID is built from {@code sub} or from the issuer's subject claim. */
  boolean identifiesSubject(String subjectClaim) {
    return template.distinguishes("sub") || template.distinguishes(JwtClaims.claimName(subjectClaim));
  }

  SpiffeId identityFor(JwtClaims claims) throws InvalidJwtException {
    claims.requireBoundClaims(role.boundClaims());
    SpiffeId id = template.expand(claims);
    if (!hasOnlyLiteralPrivileges(id)) {
      throw new InvalidJwtException("the claims yield an identity with a built-in role");
    }
    return id;
  }

  /**
   * Whether the claims added nothing to what the literal segments grant. A trust root can have a path, so no check of the
   * template alone can guarantee that.
   */
  boolean hasOnlyLiteralPrivileges(SpiffeId id) {
    return Credential.TOKEN_ROLES.containsAll(privileges.roles) && Privileges.of(trustRoots, id).equals(privileges);
  }

  /** Why the issuer cannot have the role; null if it can. */
  @Nullable
  String validationError(Issuer issuer) {
    if (issuer.isAppRole() && template.hasClaims()) {
      return "an AppRole login has no claims; write the whole SPIFFE ID out";
    }
    String error = identityError(issuer.tenant());
    return error != null || issuer.isAppRole() ? error : boundClaimError(issuer.boundClaims());
  }

  private @Nullable String identityError(String tenant) {
    if (!Credential.TOKEN_ROLES.containsAll(privileges.roles)) {
      return "a login can never have the Nexus, Keeper, bootstrap, recover or restore role";
    }
    if (!hasOnlyLiteralPrivileges(template.example())) {
      return "a claim cannot select a built-in role or a scope; write those segments out"
          + (privileges.scope.isPresent() ? ", and put /role/pilot before a claim that names the pilot" : "");
    }
    if (isPrivileged()) {
      return privilegedError(tenant);
    }
    if (template.prefix().isAtOrBelow(new SpiffeId(template.prefix().trustDomain(), "/spike"))) {
      return "IDs under /spike are reserved for built-in roles, and this one names none";
    }
    SpiffeId root = tenant.isEmpty() ? null : new SpiffeId(trustRoots.trustDomain(), "/tenant/" + tenant);
    if (root != null && !template.prefix().isAtOrBelow(root)) {
      return "a tenant's issuer yields only IDs of that tenant; start the SPIFFE ID with " + root.path() + "/";
    }
    return null;
  }

  private @Nullable String boundClaimError(Map<String, List<String>> issuerClaims) {
    if (isPrivileged() && !excludesAnyJwt(role.boundClaims())) {
      return "a role that grants a built-in role needs a bound claim of its own, such as a group";
    }
    return template.hasClaims() || hasRestrictiveClaim(issuerClaims)
        ? null
        : "every JWT of the issuer would get this identity; bind a claim to a value other than '*', "
            + "or use a claim in the SPIFFE ID";
  }

  private @Nullable String privilegedError(String tenant) {
    if (!privileges.scope.map(Scope::tenant).orElse("").equals(tenant)
        || (tenant.isEmpty() ? privileges.scope.isPresent() : !privileges.roles.isEmpty())) {
      // A tenant must be able to see, in its own issuers, everyone who can log in as its administrator ("pilot").
      return tenant.isEmpty()
          ? "only a tenant's own issuer can yield its pilots and auditors; create the issuer in that tenant"
          : "a tenant's issuer yields only IDs of that tenant";
    }
    return null;
  }

  private static boolean excludesAnyJwt(Map<String, List<String>> claims) {
    return claims.values().stream()
        .anyMatch(patterns -> patterns.stream().noneMatch(pattern -> pattern.replace("*", "").isEmpty()));
  }
}
