package io.spike.nexus.policy;

import io.spike.api.Limits;
import io.spike.api.PutPolicyRequest;
import io.spike.api.TimeLimit;
import io.spike.api.access.PolicyMarker;
import io.spike.api.secret.Validation;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.CallerSegments;
import io.spike.store.policy.Exclusions;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.PatternMistake;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyPattern;
import io.spike.store.policy.PolicyRepair;
import io.spike.store.policy.PolicyText;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.policy.SpiffeIdPatterns;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An access policy as submitted, not yet validated.
 *
 * @param removeExclusions whether it may replace a policy with exclusions although it has none
 * @param permanent whether it may remove the end of the policy that it replaces, or make its access standing
 */
public record PolicyDraft(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
    List<String> excludePatterns, boolean removeExclusions, @Nullable TimeLimit timeLimit, boolean permanent) {

  /** A policy without a time limit. */
  public PolicyDraft(String name, String spiffeIdPattern, String pathPattern, List<String> permissions,
      List<String> excludePatterns, boolean removeExclusions) {
    this(name, spiffeIdPattern, pathPattern, permissions, excludePatterns, removeExclusions, null, false);
  }

  public static final String PERMISSIONS = Arrays.stream(Permission.values()).map(Permission::wireName)
      .collect(Collectors.joining(", "));

  public static PolicyDraft of(String name, PolicyText text) {
    return new PolicyDraft(name, text.spiffeIdPattern(), text.pathPattern(),
        text.permissions().stream().map(Permission::wireName).toList(), text.excludePatterns(), true,
        TimeLimits.of(text.period()), false);
  }

  public PolicyDraft withTimeLimit(@Nullable TimeLimit limit, boolean isPermanent) {
    return new PolicyDraft(name, spiffeIdPattern, pathPattern, permissions, excludePatterns, removeExclusions, limit,
        isPermanent);
  }

  /** Without check-and-set. */
  public PutPolicyRequest toRequest() {
    return new PutPolicyRequest(name, spiffeIdPattern, pathPattern, permissions, OptionalLong.empty(), excludePatterns,
        false, timeLimit, permanent);
  }

  /**
   * Validates the policy against Go SPIKE's rules and limits on the compiled RE2 patterns.
   *
   * @return null if valid; otherwise a message with the field's JSON name and the limit
   */
  public @Nullable String validationError() {
    return Stream.<Check>of(() -> Validation.policyName(name), () -> Validation.spiffeIdPattern(spiffeIdPattern),
        () -> Validation.pathPattern(pathPattern), () -> PolicyMarker.validationError(permissions),
        this::permissionError,
        () -> Validation.excludePatterns(excludePatterns),
        () -> Exclusions.validationError(excludePatterns, Limits.MAX_PATH_PATTERN_BYTES),
        this::granteeError,
        () -> PolicyPattern.validationError("pathPattern", CallerSegments.widen(spiffeIdPattern, pathPattern),
            Limits.MAX_PATH_PATTERN_BYTES),
        () -> CallerSegments.isUsedBy(spiffeIdPattern, pathPattern)
            ? CallerSegments.validationError(spiffeIdPattern, pathPattern)
            : excludePatterns.isEmpty() ? ReservedPaths.validationError(spiffeIdPattern, pathPattern) : null,
        () -> timeLimit == null ? null : TimeLimits.validationError(timeLimit), this::onDemandError)
        .flatMap(check -> Optional.ofNullable(check.validationError()).stream()).findFirst().orElse(null);
  }

  private interface Check {
    @Nullable
    String validationError();
  }

  /** No grant includes the writing of policies, with which started access could be made to last. */
  private @Nullable String onDemandError() {
    return timeLimit != null && timeLimit.onDemandSeconds() != 0
        && GrantPolicy.of(toActivePolicy("")).isEmpty()
            ? "only a grant can be on demand; use 'spike access grant --on-demand', or 'kind: Grant' in a file"
            : null;
  }

  private @Nullable String granteeError() {
    if (GroupGrantee.isGroup(spiffeIdPattern)) {
      return IssuerScopedName.ofGrantee(spiffeIdPattern)
          .filter(
              group -> IssuerNames.isValidIssuerName(group.issuer()) && IssuerNames.isValidClaimedName(group.name()))
          .isPresent()
              ? null
              : "a group must be ISSUER:NAME, or tenants/TENANT/ISSUER:NAME for a tenant's issuer, such as sso:payments";
    }
    String error = PolicyPattern.validationError("spiffeidPattern", spiffeIdPattern, Limits.MAX_ID_PATTERN_BYTES);
    return error != null ? error : SpiffeIdPatterns.validationError(spiffeIdPattern);
  }

  private @Nullable String permissionError() {
    if (permissions.isEmpty()) {
      return "permissions must include at least one of " + PERMISSIONS;
    }
    return permissions.stream().allMatch(word -> Permission.ofWireName(word).isPresent())
        ? null
        : "each permission must be one of " + PERMISSIONS;
  }

  /** The text of a valid draft, without duplicates; {@code tenant} is "" for the system tenant. */
  public PolicyText toPolicyText(String tenant) {
    return new PolicyText(spiffeIdPattern, pathPattern,
        permissions.stream().distinct().map(word -> Permission.ofWireName(word).orElseThrow()).toList(),
        PatternForm.of(tenant, CallerSegments.widen(spiffeIdPattern, pathPattern)),
        excludePatterns.stream().distinct().toList(), TimeLimits.toPeriod(timeLimit));
  }

  /** A valid draft, compiled to evaluate it before it is stored. */
  public ActivePolicy toActivePolicy(String tenant) {
    return new ActivePolicy(name, 1, 0, 0, 0, toPolicyText(tenant));
  }

  /**
   * A valid draft without {@link PatternMistake}s that has the same effect as this valid one; empty if none is found.
   *
   * @param featureLevel the level whose rules it has been deciding by
   */
  public Optional<PolicyDraft> respell(String tenant, int featureLevel) {
    ActivePolicy before = toActivePolicy(tenant).atLevel(featureLevel);
    PolicyText text = PolicyRepair.explicit(tenant, before.text());
    PolicyDraft explicit = of(name,
        tenant.isEmpty() && before.writesPoliciesByWildcard() ? PolicyRepair.withPolicyWrites(text) : text);
    if (explicit.validationError() != null) {
      return Optional.empty();
    }
    ActivePolicy after = explicit.toActivePolicy(tenant);
    // These depend on how a pattern is written, and not only on what it matches.
    return Optional.of(explicit).filter(_ -> after.mistakes(tenant).isEmpty()
        && after.text().form() == before.text().form() && after.reservedPaths().equals(before.reservedPaths()));
  }

  /** Throws if its author may not know of the exclusions that it would remove. */
  void requireMayReplace(Optional<ActivePolicy> existing) throws Failure {
    if (excludePatterns.isEmpty() && !removeExclusions
        && existing.filter(policy -> policy.text().hasExclusions()).isPresent()) {
      throw Failure.badRequest("the stored policy has excludePatterns, which this request would remove; use a current"
          + " client, and send them again or set removeExclusions");
    }
  }
}
