package io.spike.nexus.inspect.access;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator.Verdict;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.CredentialFinder.RoleIds;
import io.spike.store.index.AuditFilter;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.IdShape;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists who may access a secret. A caller confined to a tenant sees only that tenant. Thread-safe. */
public final class WhoCanReport {

  private static final Position NO_POSITION = new Position(0, 0);

  private final AuditTrail trail;
  private final AccessRules rules;

  public WhoCanReport(AuditTrail trail, AccessRules rules) {
    this.trail = trail;
    this.rules = rules;
  }

  /** At the call's point in time: the identities seen so far, and the patterns and login roles that admit others. */
  public Result<WhoCanAnswer> find(Call call, String path, Permission permission) throws Exception {
    call.permissions().requireWithinScope(path);
    return trail.runAsOf(call,
        (indexReader, view) -> query(call, path, permission, rules.identities(call, view, indexReader).all())
            .execute(indexReader, view));
  }

  /** The same inside another query, for a path within the caller's scope. Many paths can share the known identities. */
  public AuditTrail.Query<WhoCanAnswer> query(Call call, String path, Permission permission,
      List<KnownIdentities.Identity> known) {
    List<AccessRequest> requests = Stream.concat(Stream.of(permission), reportedParts(permission))
        .flatMap(each -> AccessRequest.exercising(each, path).stream()).toList();
    return (indexReader, view) -> {
      AuditFilter secret = AuditFilter.SUCCESSFUL.inTenant(trail.visibleTenant(call, null)).onPath(path)
          .withOperation("secret");
      long epoch = view.position().clusterEpoch();
      AccessEvaluator evaluator = rules.evaluator(call, view).countingOnDemand();
      List<WhoCanAnswer.Able> identities = new ArrayList<>();
      Predicate<Principal> isCandidate = permission == Permission.GET || permission == Permission.READ
          ? possibleReaders(path, requests, evaluator)
          : _ -> true;
      for (KnownIdentities.Identity identity : known) {
        identity.principals().stream().filter(isCandidate).map(principal -> evaluator.decide(principal, requests))
            .filter(Verdict::isGranted).min(Comparator.comparing(verdict -> !limitation(permission, verdict).isEmpty()))
            .ifPresent(verdict -> identities.add(new WhoCanAnswer.Able(identity.id(),
                verdict.rule() + limitation(permission, verdict),
                verdict.policy().map(policy -> new Position(epoch, policy.sequence())).orElse(NO_POSITION),
                identity.lastSeen(),
                identity.principals().stream().filter(principal -> !principal.login().isEmpty()
                    && !principal.login().endsWith(":") && evaluator.decide(principal, requests).isGranted())
                    .map(Principal::login).findFirst().orElse(""))));
      }
      RoleGrantFinder finder = rules.roles(call, view);
      List<RoleIds> roles = finder.rolesFor(path);
      Set<RoleGrant> grants = new LinkedHashSet<>();
      roles.forEach(role -> finder.findWithoutPolicy(role, evaluator, requests).ifPresent(grants::add));
      Set<WhoCanAnswer.Admitting> patterns = new LinkedHashSet<>();
      for (AccessRequest request : requests) {
        for (PolicySet set : evaluator.policySetsFor(request.path())) {
          for (ActivePolicy policy : set.all()) {
            if (set.stateOf(policy).countsAsAccess() && policy.text().permits(request.permission())
                && policy.appliesTo(request.path(), request.permission())) {
              String limitation = limitation(permission, policy);
              pattern(set, policy, limitation, request, evaluator.boundId(request), epoch).ifPresent(patterns::add);
              // A token that is confined to the tenant can use the permission to list all secrets only there.
              roles.forEach(role -> finder.findByPolicy(role, policy, evaluator,
                  request.operation() == Operation.SECRET_LIST && !role.role().issuer().tenant().isEmpty()
                      ? requests.getFirst()
                      : request,
                  true).map(grant -> withLimitation(grant, limitation)).ifPresent(grants::add));
            }
          }
        }
      }
      // The patterns and roles define who has access; the identities are only those seen so far. So only unreadable
      // policies make the result incomplete, or a time at which another cluster had them.
      AuditCoverage coverage = new AuditCoverage(rules.store());
      List<AuditGap> gaps = new ArrayList<>();
      coverage.gapIfUnavailable(evaluator.tenantOf(path)).ifPresent(gaps::add);
      AsOf asOf = call.mode().asOf();
      if (asOf != null) {
        gaps.addAll(coverage.historyGaps(secret, asOf, Optional.of(asOf), indexReader));
      }
      return new WhoCanAnswer(identities, List.copyOf(patterns), null, gaps,
          List.copyOf(grants), evaluator.unavailable(requests.getFirst()));
    };
  }

  /** Few policies apply to one secret, and matching their callers is far cheaper than a decision for every identity. */
  private static Predicate<Principal> possibleReaders(String path, List<AccessRequest> requests,
      AccessEvaluator evaluator) {
    List<ActivePolicy> applying = evaluator.policySetsFor(path).stream().flatMap(set -> set.all().stream())
        .filter(policy -> requests.stream().anyMatch(request -> policy.appliesTo(path, request.permission()))).toList();
    return principal -> !principal.roles().isEmpty() || principal.scope().isPresent()
        || applying.stream().anyMatch(policy -> policy.text().isForGroup()
            ? principal.credential().groups().get().stream().anyMatch(policy::matchesCaller)
            : policy.matchesCaller(principal.toString()));
  }

  /** The answer to who can write includes everyone who can delete or undelete. */
  private static Stream<Permission> reportedParts(Permission action) {
    return action == Permission.WRITE ? Stream.of(Permission.DELETE, Permission.UNDELETE) : Stream.empty();
  }

  private static String limitation(Permission action, Verdict verdict) {
    return verdict.policy().map(policy -> limitation(action, policy)).orElse("");
  }

  /** What follows the name of a policy that grants only a part of the action, or not at all times. */
  private static String limitation(Permission action, ActivePolicy policy) {
    return policy.text().period().describe() + describeParts(action, policy);
  }

  private static String describeParts(Permission action, ActivePolicy policy) {
    return action != Permission.WRITE || policy.text().permits(action)
        ? ""
        : policy.text().permissions().stream().filter(action::includes).map(Permission::wireName)
            .collect(Collectors.joining(", ", " (only ", ")"));
  }

  private static RoleGrant withLimitation(RoleGrant grant, String limitation) {
    return new RoleGrant(grant.issuer(), grant.role(), grant.spiffeId(), grant.boundClaims(), grant.group(),
        grant.policy() + limitation, grant.secretIdsPath());
  }

  private static Optional<WhoCanAnswer.Admitting> pattern(PolicySet set, ActivePolicy policy, String limitation,
      AccessRequest request,
      String boundId, long epoch) {
    boolean isNarrowed = !boundId.isEmpty() && !policy.text().isForGroup();
    if (isNarrowed && !policy.matchesAnyCaller(new IdShape(boundId, List.of()), request.path())) {
      return Optional.empty();
    }
    return Optional
        .of(new WhoCanAnswer.Admitting(set.tenant(), policy.name() + " version " + policy.version() + limitation,
            isNarrowed ? "^" + boundId.replace(".", "\\.") + "$" : policy.text().spiffeIdPattern(),
            new Position(epoch, policy.sequence()),
            boundId.isEmpty() ? policy.callerCondition(request.path()) : isNarrowed ? "" : "id=" + boundId));
  }
}
