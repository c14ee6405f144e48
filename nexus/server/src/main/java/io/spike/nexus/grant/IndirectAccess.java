package io.spike.nexus.grant;

import io.spike.api.Issuer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.RoleView;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.subject.SubjectIdentities;
import io.spike.nexus.subject.SubjectIdentity;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.ReservedPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Finds the policies with which someone can obtain access without a grant: by writing policies, or by creating the secret IDs of
 * an AppRole role that has access or can obtain it in turn. Everything else that yields an identity needs a built-in role. Each
 * role is followed once. For one read.
 */
final class IndirectAccess {

  private final AccessEvaluator evaluator;
  private final VisibleIssuers issuers;
  private final IdentityMatcher matcher;
  private final BooleanSupplier hasTime;
  private final List<AppRole> roles;
  private final List<AppRole> unvisited;

  /**
   * A policy that allows a request which leads to access.
   *
   * @param tenant the one that stores the policy
   * @param role the role whose secret IDs the request creates, as the caller may see it; empty if it writes policies
   */
  record Step(String tenant, ActivePolicy policy, AccessRequest request, String role) {

    Match match() {
      return Match.possible(
          role.isEmpty() ? "can write policies, and so give itself access" : describeLogins(List.of(role)));
    }
  }

  /** @param request the one that creates a secret ID of the role */
  private record AppRole(RoleView role, List<SubjectIdentity> identities, AccessRequest request) {

    static AppRole of(RoleView role) {
      Issuer issuer = role.issuer().definition();
      return new AppRole(role, List.of(SubjectIdentities.ofRole(role)), AccessRequest.of(Operation.SECRET_ID_CREATE,
          IssuerNames.secretIdsResource(issuer.tenant(), issuer.name(), role.name())));
    }
  }

  /** @param tenants those of the target */
  IndirectAccess(IdentityMatcher matcher, List<String> tenants, BooleanSupplier hasTime) {
    this.evaluator = matcher.evaluator();
    this.issuers = matcher.issuers();
    this.matcher = matcher;
    this.hasTime = hasTime;
    this.roles = issuers.reaching(tenants).stream().filter(issuer -> issuer.definition().isAppRole())
        .flatMap(issuer -> issuer.roles().stream()).filter(role -> !issuers.isIdBlocked(role.ids().example()))
        .map(AppRole::of).toList();
    this.unvisited = new ArrayList<>(roles);
  }

  /** Adds to a policy's match the roles whose secret IDs the policy lets the identities create. */
  Match withRoles(Match match, List<SubjectIdentity> identities, String tenant, ActivePolicy policy) {
    List<String> names = roles.stream()
        .filter(each -> evaluator.policySetsFor(each.request.path()).stream()
            .anyMatch(set -> set.tenant().equals(tenant)) && matcher.mayAllow(identities, policy, each.request))
        .map(each -> issuers.describe(each.role)).distinct().toList();
    if (names.isEmpty()) {
      return match;
    }
    return new Match(match.state(), (match.note().isEmpty() ? "" : match.note() + "; ") + describeLogins(names));
  }

  private static String describeLogins(List<String> roles) {
    return "can create secret IDs for " + String.join(", ", roles) + ", and so log in as "
        + (roles.size() == 1 ? "that role" : "those roles");
  }

  /** The steps to the roles to which a policy gives access to a target. */
  List<Step> throughRolesOf(ActivePolicy policy, GrantTarget target) {
    List<Step> steps = new ArrayList<>();
    followRoles(role -> matcher.byPolicy(role, policy, target).filter(match -> !match.isInactive()).isPresent(), steps);
    return steps;
  }

  /** The policies that allow writing policies, each followed by the steps to its roles. */
  List<Step> throughPolicyWrites() {
    List<Step> steps = new ArrayList<>();
    followRequest(AccessRequest.of(Operation.POLICY_PUT, ReservedPaths.ACL), "", steps);
    return steps;
  }

  private void followRoles(Predicate<List<SubjectIdentity>> leadsToAccess, List<Step> steps) {
    List<AppRole> found = unvisited.stream().filter(each -> leadsToAccess.test(each.identities)).toList();
    unvisited.removeAll(found);
    found.forEach(each -> followRequest(each.request, issuers.describe(each.role), steps));
  }

  private void followRequest(AccessRequest request, String role, List<Step> steps) {
    if (!hasTime.getAsBoolean()) {
      return;
    }
    for (PolicySet set : evaluator.policySetsFor(request.path())) {
      for (ActivePolicy policy : set.all()) {
        if (set.stateOf(policy).countsAsAccess() && IdentityMatcher.covers(policy, request)) {
          steps.add(new Step(set.tenant(), policy, request, role));
          followRoles(identities -> matcher.mayAllow(identities, policy, request), steps);
        }
      }
    }
  }
}
