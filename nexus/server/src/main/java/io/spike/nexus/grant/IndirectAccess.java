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
import java.util.stream.Collectors;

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
  private final List<AppRole> unvisited;

  /**
   * A policy that allows a request which leads to access.
   *
   * @param tenant the one that stores the policy
   * @param role the role whose secret IDs the request creates, as the caller may see it; empty if it writes policies
   */
  record Step(String tenant, ActivePolicy policy, AccessRequest request, String role) {

    Match match() {
      return Match.possible(role.isEmpty()
          ? "can write policies, and so give itself access"
          : "can create secret IDs for " + role + ", and so log in as that role");
    }
  }

  private record AppRole(RoleView role, List<SubjectIdentity> identities) {}

  /** @param tenants those of the target */
  IndirectAccess(IdentityMatcher matcher, List<String> tenants, BooleanSupplier hasTime) {
    this.evaluator = matcher.evaluator();
    this.issuers = matcher.issuers();
    this.matcher = matcher;
    this.hasTime = hasTime;
    this.unvisited = issuers.reaching(tenants).stream().filter(issuer -> issuer.definition().isAppRole())
        .flatMap(issuer -> issuer.roles().stream()).filter(role -> !issuers.isIdBlocked(role.ids().example()))
        .map(role -> new AppRole(role, List.of(SubjectIdentities.ofRole(role))))
        .collect(Collectors.toCollection(ArrayList::new));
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
    for (AppRole each : found) {
      Issuer issuer = each.role.issuer().definition();
      followRequest(
          AccessRequest.of(Operation.SECRET_ID_CREATE,
              IssuerNames.secretIdsResource(issuer.tenant(), issuer.name(), each.role.name())),
          issuers.describe(each.role), steps);
    }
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
