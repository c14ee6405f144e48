package io.spike.nexus.inspect.access;

import io.spike.api.ExplainAnswer;
import io.spike.api.Position;
import io.spike.api.RoleGrant;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator.Verdict;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.CredentialFinder;
import io.spike.nexus.issuer.CredentialFinder.Option;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.policy.ScopedPolicyFilter;
import io.spike.nexus.subject.RecordedLogins;
import io.spike.nexus.subject.SubjectIdentities;
import io.spike.nexus.subject.SubjectIdentity;
import io.spike.nexus.subject.SubjectName;
import io.spike.nexus.subject.SubjectResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.EventStore;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains whether an identity is allowed an action, and why. Thread-safe. */
public final class AccessExplainer {

  private final AuditTrail trail;
  private final AccessRules rules;

  private record Outcome(Option credential, Verdict verdict) {

    String reason() {
      return verdict.unavailable().isEmpty()
          ? verdict.rule()
          : verdict.unavailable() + "; otherwise " + verdict.rule() + " allows it";
    }
  }

  public AccessExplainer(AuditTrail trail, AccessRules rules) {
    this.trail = trail;
    this.rules = rules;
  }

  /**
   * @param path must be in the caller's scope
   * @param rulesOnly see {@link io.spike.api.ExplainRequest}
   */
  public Result<ExplainAnswer> explain(Call call, String subject, String path, Permission action, boolean rulesOnly)
      throws Exception {
    call.permissions().requireWithinScope(path);
    List<AccessRequest> requests = AccessRequest.exercising(action, path);
    Permission permission = requests.getFirst().permission();
    return trail.runAsOf(call, (indexReader, view) -> {
      AccessEvaluator evaluator = rules.evaluator(call, view);
      VisibleIssuers issuers = rules.issuers(call, view);
      SubjectName name = issuers.parse(subject);
      RecordedLogins recorded = new RecordedLogins(view, indexReader);
      List<SpiffeId> ids = switch (name) {
        case SubjectName.Id(SpiffeId id) -> List.of(id);
        case SubjectName.Holder holder -> new SubjectResolver(issuers, recorded).usedIdsOf(holder);
        default -> List.of();
      };
      List<SubjectIdentity> identities = ids.isEmpty()
          ? new SubjectIdentities(issuers, recorded).of(name, List.of(TenantPath.tenantOfPrefix(path)))
          : List.of();
      KnownIdentities known = rules.identities(call, view, indexReader);
      List<List<Option>> byId = ids.isEmpty()
          ? List.of(optionsOf(identities))
          : ids.stream().map(id -> rulesOnly ? known.optionsOf(id, List.of()) : known.optionsOf(id)).toList();
      List<Option> options = byId.stream().flatMap(List::stream).toList();
      List<Outcome> outcomes = options.stream()
          .map(option -> new Outcome(option, option.rejection().isEmpty()
              ? evaluator.decide(option.principal(), requests)
              : Verdict.denied(option.rejection())))
          .toList();
      List<Option> decisive = byId.stream().flatMap(each -> CredentialFinder.decisive(each).stream()).toList();
      Outcome best = outcomes.stream().filter(outcome -> decisive.contains(outcome.credential))
          .max(Comparator.comparing((Outcome outcome) -> outcome.verdict.isGranted())
              .thenComparing(outcome -> outcome.credential.rejection().isEmpty()))
          .orElseThrow();
      boolean hasSeveralIds = options.stream().map(each -> each.principal().toString()).distinct().count() > 1;
      long epoch = view.position().clusterEpoch();
      boolean lacksPolicy = !rulesOnly && best.verdict.decision() instanceof AuthorizationDecision.Denied denied
          && !denied.isPermanent() && !DenialReason.isDueToToken(denied.rule());
      return new ExplainAnswer(best.verdict.succeeds(),
          best.reason() + (lacksPolicy && best.credential.principal().isAuthorizedByPolicies()
              ? describeOtherGroups(call, view, path, permission)
              : "") + (best.verdict.isGranted() ? "" : describeDoubt(identities, evaluator, requests)),
          best.verdict.policy().filter(_ -> best.verdict.succeeds()).map(policy -> version(policy, epoch)).orElse(null),
          lacksPolicy ? nearMisses(call, view, best.credential.principal(), path, permission) : List.of(), null,
          outcomes.size() == 1
              ? List.of()
              : outcomes.stream().map(each -> new ExplainAnswer.ByCredential(each.credential.issuer(),
                  each.credential.isSeen(), each.verdict.isGranted(), each.reason(),
                  hasSeveralIds ? each.credential.principal().toString() : "")).toList(),
          roleGrants(rules.roles(call, view), outcomes), best.verdict.unavailable());
    });
  }

  private static List<RoleGrant> roleGrants(RoleGrantFinder finder, List<Outcome> outcomes) {
    return outcomes.stream().filter(outcome -> outcome.verdict.succeeds()).flatMap(outcome -> {
      String group = outcome.verdict.policy()
          .flatMap(policy -> IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern())).map(IssuerScopedName::name)
          .orElse("");
      return outcome.credential.roles().stream().filter(role -> group.isEmpty() || !role.role().groupsClaim().isEmpty())
          .map(role -> finder.describe(role, group, outcome.verdict.rule()));
    }).distinct().toList();
  }

  /** A group without a name matches no policy, so group policies lead its near misses and are never cut off. */
  private String describeOtherGroups(Call call, ReadView view, String path, Permission permission) {
    List<ActivePolicy> policies = view.explain(GroupGrantee.of("", ""), path, permission).nearMisses().stream()
        .filter(near -> near.mismatch() == Explanation.Mismatch.GROUP).map(Explanation.NearMiss::policy).toList();
    String groups = policies.stream()
        .filter(policy -> call.principal().mayAudit(TenantPath.tenantOfPrefix(path)) && maySee(call, policy))
        .map(policy -> policy.text().spiffeIdPattern()).distinct().collect(Collectors.joining(", "));
    return policies.isEmpty()
        ? ""
        : ", except to groups that no login has shown this identity to be in" + (groups.isEmpty() ? "" : ": " + groups);
  }

  private static String describeDoubt(List<SubjectIdentity> identities, AccessEvaluator evaluator,
      List<AccessRequest> requests) {
    return identities.stream().filter(identity -> !identity.doubt().isEmpty() && identity.rejection().isEmpty()
        && (!identity.ids().isSingle() || evaluator.decide(identity.principal(), requests).isGranted()))
        .map(identity -> "; it may be allowed in another way, because " + identity.doubt()).findFirst().orElse("");
  }

  /** A group stands for a member without other access. */
  private static List<Option> optionsOf(List<SubjectIdentity> identities) throws Failure {
    if (identities.stream()
        .anyMatch(identity -> identity.relation() == SubjectIdentity.Relation.OWN && !identity.ids().isSingle())) {
      throw Failure.badRequest(
          "this role yields several identities, whose access can differ; name one of them, or run 'spike access list'");
    }
    List<Option> options = identities.stream()
        .filter(identity -> identity.doubt().isEmpty() && identity.relation() != SubjectIdentity.Relation.KNOWN_MEMBER)
        .map(identity -> new Option(identity.principal(), Objects.requireNonNull(identity.role()).issuer().toString(),
            true, List.of(), identity.rejection()))
        .toList();
    if (options.isEmpty()) {
      throw Failure.badRequest(
          "no issuer is known to give this subject an ID; check its spelling, or see what it may have with 'spike access list'");
    }
    return options;
  }

  private List<ExplainAnswer.Near> nearMisses(Call call, ReadView view, Principal principal, String path,
      Permission permission) {
    return Explanation
        .combine(principal.grantees().stream().map(grantee -> view.explain(grantee, path, permission)).toList())
        .nearMisses().stream().filter(near -> maySee(call, near.policy()))
        .map(near -> new ExplainAnswer.Near(version(near.policy(), view.position().clusterEpoch()),
            near.description()))
        .toList();
  }

  /** A caller confined to a tenant sees the deciding policy and its own near misses, but no others. */
  private boolean maySee(Call call, ActivePolicy policy) {
    EventStore store = rules.store();
    return call.principal().scope()
        .map(scope -> store.tenants().number(scope.tenant())
            .equals(Optional.of(store.log().requireEntry(policy.sequence()).header().tenant()))
            && ScopedPolicyFilter.isOwnedByCaller(call, policy.text()))
        .orElse(true);
  }

  private static ExplainAnswer.PolicyVersion version(ActivePolicy policy, long epoch) {
    return new ExplainAnswer.PolicyVersion(policy.name(), policy.version(), new Position(epoch, policy.sequence()));
  }
}
