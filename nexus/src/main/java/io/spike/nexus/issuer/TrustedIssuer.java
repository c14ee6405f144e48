package io.spike.nexus.issuer;

import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.call.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An external JWT issuer that is trusted for login: verifies its JWTs and maps them to SPIFFE IDs through its roles.
 * Thread-safe.
 */
public final class TrustedIssuer {

  private final Issuer definition;
  private final KeySource keys;
  private final BlockedLogins blocks;
  private final List<IssuerRoleBinding> bindings;

  /** What a JWT authenticates; {@code groups} is null if the role has no groups claim. */
  public record Identity(SpiffeId id, IssuerRole role, String subject, @Nullable ClaimedGroups groups) {}

  TrustedIssuer(Issuer definition, KeySource keys, Roles trustRoots) {
    this.definition = definition;
    this.keys = keys;
    this.blocks = new BlockedLogins(definition.blocks());
    this.bindings = definition.roles().stream().map(role -> new IssuerRoleBinding(role, trustRoots)).toList();
  }

  public Issuer definition() {
    return definition;
  }

  /** May block; throws a 503 {@link Failure} if the issuer's keys are needed and unavailable. */
  public Identity authenticate(String jwt, String role, Instant now) throws InvalidJwtException, Failure {
    JWTClaimsSet signed = JwtVerifier.signedClaims(jwt, keys);
    String subject = "";
    try {
      JwtClaims claims = new JwtClaims(signed.getClaims());
      subject = subject(claims);
      JwtVerifier.requireValid(signed, definition, now);
      claims.requireBoundClaims(definition.boundClaims());
      if (isBlocked(subject)) {
        throw new InvalidJwtException("this login is blocked; an administrator can run 'spike auth unblock'");
      }
      // Only now, so that outsiders cannot probe for role names.
      IssuerRoleBinding binding = bindings.stream().filter(each -> each.role().name().equals(role)).findFirst()
          .orElseThrow(() -> new InvalidJwtException(IssuerNames.isValidRoleName(role)
              ? "the issuer has no role '" + role + "'"
              : "the role name is invalid"));
      if (PublicIdentityProvider.isRoleDisabled(definition, binding)) {
        throw new InvalidJwtException("the role is disabled until an administrator changes it: "
            + PublicIdentityProvider.findIfAdmitsOutsiders(definition, binding.role()).orElseThrow().advice());
      }
      if (claims.select("job_id") != null && PublicIdentityProvider.isForGitLabPeople(definition, binding.role())) {
        throw new InvalidJwtException(
            "the role is for people, and this is a CI job's JWT; use an issuer that binds the job's namespace");
      }
      String groupsClaim = binding.role().groupsClaim();
      return new Identity(binding.identityFor(claims), binding.role(), subject,
          groupsClaim.isEmpty() ? null : ClaimedGroups.read(claims, groupsClaim, now));
    } catch (InvalidJwtException e) {
      throw e.withValidSignature(subject);
    }
  }

  private String subject(JwtClaims claims) throws InvalidJwtException {
    String selector = definition.subjectClaim().isEmpty() ? "sub" : definition.subjectClaim();
    Optional<String> subject = claims.text(selector);
    if (subject.isEmpty()) {
      throw new InvalidJwtException("claim '" + selector + "' is missing or is not text");
    }
    return subject
        .filter(IssuerNames::isValidClaimedName)
        .orElseThrow(() -> new InvalidJwtException(
            "claim '" + selector + "' must be " + IssuerNames.CLAIMED_NAME_RULE));
  }

  /** The role with this ID, if it still exists and may still yield {@code id}. */
  public Optional<IssuerRole> role(long role, SpiffeId id) {
    return bindings.stream()
        .filter(binding -> binding.role().id() == role && binding.hasOnlyLiteralPrivileges(id)
            && !PublicIdentityProvider.isRoleDisabled(definition, binding))
        .map(IssuerRoleBinding::role).findFirst();
  }

  /** Whether some role could still give a login this ID. */
  boolean canYield(SpiffeId id) {
    return bindings.stream()
        .anyMatch(binding -> binding.canYield(id) && !PublicIdentityProvider.isRoleDisabled(definition, binding));
  }

  /** Whether the role with this ID still exists and gives its logins groups. */
  boolean hasGroupsRole(long role, SpiffeId id) {
    return role(role, id).filter(found -> !found.groupsClaim().isEmpty()).isPresent();
  }

  boolean isBlocked(String subject) {
    return blocks.isBlocked(subject);
  }

  /** Whether a block, current or lifted, has revoked the subject's token from that time. */
  public boolean isRevoked(String subject, Instant issuedAt) {
    return blocks.isRevoked(subject, issuedAt);
  }

  /** Whether a role can give this ID to several subjects, while some subject is blocked. */
  boolean mayShareWithBlocked(SpiffeId id) {
    return !definition.blockedSubjects().isEmpty() && bindings.stream()
        .anyMatch(binding -> binding.canYield(id) && !binding.identifiesSubject(definition.subjectClaim()));
  }
}
