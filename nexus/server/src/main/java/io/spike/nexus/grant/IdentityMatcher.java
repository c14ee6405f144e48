package io.spike.nexus.grant;

import io.spike.api.AccessEntry;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.issuer.RoleView;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.subject.SubjectIdentity;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Literals;
import java.util.List;
import java.util.Optional;

/** Decides which policies and built-in roles give an identity access to a target. For one read. */
record IdentityMatcher(AccessEvaluator evaluator, VisibleIssuers issuers) {

  /** The strongest match of any identity with a policy that reaches the target. */
  Optional<Match> byPolicy(List<SubjectIdentity> identities, ActivePolicy policy, GrantTarget target) {
    return identities.stream().flatMap(identity -> byPolicy(identity, policy, target).stream())
        .min(Match.STRONGEST_FIRST).map(match -> inTime(policy, target, match));
  }

  /** The match, unless the policy's access has ended. Access on demand needs nobody's consent, so it counts. */
  Match inTime(ActivePolicy policy, GrantTarget target, Match match) {
    if (!policy.text().period().isLimited()) {
      return match;
    }
    return switch (evaluator.stateOf(policy, Targets.probe(target).path())) {
      case IN_FORCE, ON_DEMAND -> match;
      case EXPIRED -> new Match(AccessEntry.INACTIVE, "expired");
      case WITHDRAWN -> new Match(AccessEntry.INACTIVE, "its on-demand grant was changed or revoked");
    };
  }

  private Optional<Match> byPolicy(SubjectIdentity identity, ActivePolicy policy, GrantTarget target) {
    Principal caller = identity.principal();
    // Of all paths, a login at a tenant's issuer can use only that tenant's.
    GrantTarget usable = target.equals(GrantTarget.root("")) ? GrantTarget.root(caller.restrictedTenant()) : target;
    return byGrantee(identity, policy, usable)
        .filter(_ -> caller.isAuthorizedByPolicies() && usable.isReachedBy(policy)).flatMap(match -> {
          AccessEvaluator.Verdict verdict = evaluator.assuming(Optional.of(policy)).decide(caller,
              Targets.probe(usable));
          return qualify(identity, match, verdict.isGranted() ? identity.rejection() : verdict.rule());
        });
  }

  private Optional<Match> byGrantee(SubjectIdentity identity, ActivePolicy policy, GrantTarget target) {
    String grantee = policy.text().spiffeIdPattern();
    if (policy.text().isForGroup()) {
      return identity.principal().grantees().contains(grantee)
          ? Optional.of(certain(identity))
          : Optional.of(Match.possible("no recent login has shown whether the subject is in this group"))
              .filter(_ -> identity.mayBeIn(grantee));
    }
    if (!target.isReachedBy(policy, identity.ids())) {
      return Optional.empty();
    }
    String group = policy.text().period().requiredGroup();
    if (!group.isEmpty() && !identity.principal().grantees().contains(group)) {
      return Optional.of(Match.possible("it needs a login that shows the subject to be in " + group))
          .filter(_ -> identity.mayBeIn(group));
    }
    if (identity.relation() != SubjectIdentity.Relation.ANY_MEMBER || identity.ids().isSingle()) {
      return Optional.of(certain(identity));
    }
    // One person's own policy counts only once a login has shown that person to be a member.
    return Literals.findExact(grantee).isPresent()
        ? Optional.empty()
        : Optional.of(policy.matchesCaller(identity.ids().example())
            ? Match.ACTIVE
            : Match.possible("the pattern may match members of the group"));
  }

  private Match certain(SubjectIdentity identity) {
    RoleView role = identity.role();
    if (identity.relation() == SubjectIdentity.Relation.KNOWN_MEMBER) {
      return Match.FOR_MEMBER;
    }
    return role != null && (identity.relation() == SubjectIdentity.Relation.SHARED || role.isPrivileged())
        ? new Match(AccessEntry.ACTIVE, "through " + issuers.describe(role))
        : Match.ACTIVE;
  }

  /** A mere possibility for a caller who would be rejected is not worth listing. */
  private static Optional<Match> qualify(SubjectIdentity identity, Match match, String rejection) {
    Match doubted = identity.doubt().isEmpty() ? match : Match.possible(identity.doubt());
    return rejection.isEmpty()
        ? Optional.of(doubted)
        : Optional.of(new Match(AccessEntry.INACTIVE, rejection))
            .filter(_ -> doubted.state().equals(AccessEntry.ACTIVE));
  }

  /** The access of a superuser, or of a pilot whose scope contains the target or lies in it. */
  Optional<Match> byBuiltInRole(SubjectIdentity identity, GrantTarget target) {
    AccessRequest request = identity.principal().scope()
        .filter(scope -> target.kind() == GrantTarget.Kind.FOLDER && scope.pathPrefix().startsWith(target.toString()))
        .map(scope -> AccessRequest.of(Operation.SECRET_PUT, scope.pathPrefix() + "-")).orElse(Targets.probe(target));
    return evaluator.assuming(Optional.empty()).isGranted(identity.principal(), request)
        ? qualify(identity, certain(identity), identity.rejection())
        : Optional.empty();
  }

  /** Whether a policy allows a request to some caller. */
  static boolean covers(ActivePolicy policy, AccessRequest request) {
    return policy.text().permits(request.permission()) && policy.appliesTo(request.path(), request.permission());
  }

  /** Whether a policy may allow any of the identities a request on a path that stands for an operation. */
  boolean mayAllow(List<SubjectIdentity> identities, ActivePolicy policy, AccessRequest request) {
    if (!covers(policy, request) || !evaluator.stateOf(policy, request.path()).countsAsAccess()) {
      return false;
    }
    AccessEvaluator assumed = evaluator.assuming(Optional.of(policy));
    return identities.stream().anyMatch(
        identity -> identity.rejection().isEmpty() && byGrantee(identity, policy, GrantTarget.root("")).isPresent()
            && assumed.decide(identity.principal(), request).policy().isPresent());
  }
}
