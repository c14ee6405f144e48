package io.spike.nexus.inspect.access;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.nexus.access.Operation;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    List<AccessRequest> requests = AccessRequest.exercising(permission, path);
    return trail.runAsOf(call, (indexReader, view) -> {
      AuditFilter secret = AuditFilter.SUCCESSFUL.inTenant(trail.visibleTenant(call, null)).onPath(path)
          .withOperation("secret");
      long epoch = view.position().clusterEpoch();
      AccessEvaluator evaluator = rules.evaluator(call, view);
      List<WhoCanAnswer.Able> identities = new ArrayList<>();
      for (KnownIdentities.Identity identity : rules.identities(call, view, indexReader).all()) {
        identity.principals().stream().map(principal -> evaluator.decide(principal, requests))
            .filter(Verdict::isGranted).findFirst()
            .ifPresent(verdict -> identities.add(new WhoCanAnswer.Able(identity.id(), verdict.rule(),
                verdict.policy().map(policy -> new Position(epoch, policy.sequence())).orElse(NO_POSITION),
                identity.lastSeen())));
      }
      RoleGrantFinder finder = rules.roles(call, view);
      List<RoleIds> roles = finder.rolesFor(path);
      Set<RoleGrant> grants = new LinkedHashSet<>();
      roles.forEach(role -> finder.findWithoutPolicy(role, evaluator, requests).ifPresent(grants::add));
      Set<WhoCanAnswer.Admitting> patterns = new LinkedHashSet<>();
      for (AccessRequest request : requests) {
        for (PolicySet set : evaluator.policySetsFor(request.path())) {
          for (ActivePolicy policy : set.all()) {
            if (policy.text().permits(request.permission()) && policy.appliesTo(request.path(), request.permission())) {
              pattern(set, policy, request, evaluator.boundId(request), epoch).ifPresent(patterns::add);
              // A token that is confined to the tenant can use the permission to list all secrets only there.
              roles.forEach(role -> finder.findByPolicy(role, policy, evaluator,
                  request.operation() == Operation.SECRET_LIST && !role.role().issuer().tenant().isEmpty()
                      ? requests.getFirst()
                      : request,
                  true).ifPresent(grants::add));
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
    });
  }

  private static Optional<WhoCanAnswer.Admitting> pattern(PolicySet set, ActivePolicy policy, AccessRequest request,
      String boundId, long epoch) {
    boolean isNarrowed = !boundId.isEmpty() && !policy.text().isForGroup();
    if (isNarrowed && !policy.matchesAnyCaller(new IdShape(boundId, List.of()), request.path())) {
      return Optional.empty();
    }
    return Optional.of(new WhoCanAnswer.Admitting(set.tenant(), policy.name() + " version " + policy.version(),
        isNarrowed ? "^" + boundId.replace(".", "\\.") + "$" : policy.text().spiffeIdPattern(),
        new Position(epoch, policy.sequence()),
        boundId.isEmpty() ? policy.callerCondition(request.path()) : isNarrowed ? "" : "id=" + boundId));
  }
}
