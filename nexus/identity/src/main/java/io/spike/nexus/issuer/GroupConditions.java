package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.SpiffeId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Those bound claims of an issuer's roles that require a group. Immutable. */
final class GroupConditions {

  /** For an issuer whose roles name no groups claim. */
  private static final Set<String> USUAL_CLAIMS = Set.of("groups", "roles", "groups_direct");
  /** Of GitLab, GitHub Actions, Buildkite, Jenkins, HCP Terraform, Bitbucket and CircleCI. */
  private static final Set<String> JOB_CLAIMS = Set.of("job_id", "run_id", "build_number", "terraform_run_id",
      "pipelineUuid", "oidc.circleci.com/project-id");

  private final Map<String, Map<String, List<String>>> conditionsByRole = new HashMap<>();
  private final List<IssuerRoleBinding> rolesWithGroups;
  private final boolean isForPeople;

  GroupConditions(Issuer issuer, List<IssuerRoleBinding> bindings) {
    rolesWithGroups = bindings.stream().filter(binding -> !binding.role().groupsClaim().isEmpty()).toList();
    isForPeople = !issuer.clientId().isEmpty() || AccountDirectory.hasAccounts(issuer);
    Set<String> claims = rolesWithGroups.isEmpty()
        ? USUAL_CLAIMS
        : Set.of(JwtClaims.claimName(rolesWithGroups.getFirst().role().groupsClaim()));
    for (IssuerRole role : issuer.roles()) {
      Map<String, List<String>> conditions = role.boundClaims().entrySet().stream()
          .filter(bound -> claims.contains(JwtClaims.claimName(bound.getKey())))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
      if (!conditions.isEmpty()) {
        conditionsByRole.put(role.name(), conditions);
      }
    }
  }

  boolean bindsGroup(String role) {
    return conditionsByRole.containsKey(role);
  }

  /** Whether this group satisfies one of the role's conditions. */
  boolean admits(String role, String group) {
    return conditionsByRole.getOrDefault(role, Map.of()).values().stream()
        .anyMatch(patterns -> JwtClaims.matchesAny(patterns, group));
  }

  boolean isEmpty() {
    return conditionsByRole.isEmpty();
  }

  /** A CI job's JWT shows nothing: each run may have its own subject, or that of the person who started it. */
  ClaimedRoles evaluate(JwtClaims claims, IssuerRole loginRole, Instant now) throws InvalidJwtException {
    Instant issuedAt = claims.issuedAt(now).orElse(now.truncatedTo(ChronoUnit.SECONDS));
    boolean hasGroups = !loginRole.groupsClaim().isEmpty();
    if (isEmpty() || (!hasGroups && claims.hasAny(JOB_CLAIMS))) {
      return new ClaimedRoles(Map.of(), false, issuedAt, List.of());
    }
    boolean isPerson = hasGroups || isForPeople || claims.hasAny(AccountDirectory.PERSONAL_CLAIMS);
    Map<String, Boolean> hasGroupsByRole = new HashMap<>();
    for (Map.Entry<String, Map<String, List<String>>> role : conditionsByRole.entrySet()) {
      areMet(role.getValue(), claims, isPerson).ifPresent(areMet -> hasGroupsByRole.put(role.getKey(), areMet));
    }
    List<SpiffeId> ids = rolesWithGroups.stream().flatMap(binding -> binding.idFrom(claims).stream()).distinct()
        .toList();
    return new ClaimedRoles(hasGroupsByRole, isPerson, issuedAt, ids);
  }

  /** Empty if the JWT does not show it. Providers omit the claim for a person without groups, but also for machines. */
  private static Optional<Boolean> areMet(Map<String, List<String>> conditions, JwtClaims claims, boolean isPerson)
      throws InvalidJwtException {
    boolean isKnown = true;
    for (Map.Entry<String, List<String>> condition : conditions.entrySet()) {
      Object value = claims.select(condition.getKey());
      if (value == null && (!isPerson || claims.isOmittedForLength(condition.getKey()))) {
        isKnown = false;
      } else if (value == null || !JwtClaims.matchesAny(condition.getValue(), value)) {
        return Optional.of(false);
      }
    }
    return isKnown ? Optional.of(true) : Optional.empty();
  }
}
