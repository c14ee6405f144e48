package io.spike.nexus.policy;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.GroupGrantee;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyLint;
import io.spike.store.policy.PolicySet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Explains policy decisions and checks policies for likely mistakes. Thread-safe. */
public final class PolicyChecks {

  /** The maximum path matches per request, so that it stays short with many policies and secrets. */
  private static final int MAX_SCANNED = 2_000_000;

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final Authorizer authorizer;
  private final KnownCallers callers;
  private final SecretBindingLookup bindings;

  public PolicyChecks(EventStore store, Tenants tenants, LogReader reader, Authorizer authorizer, KnownCallers callers,
      SecretBindingLookup bindings) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.authorizer = authorizer;
    this.callers = callers;
    this.bindings = bindings;
  }

  /**
   * The result of an explain request.
   *
   * @param decision the decision that a real call would get
   * @param explanation the policies consulted, limited to those that the caller may see
   */
  public record ExplainedDecision(AuthorizationDecision decision, Explanation explanation) {}

  /** Explains an access by {@code caller}; {@code path} must be in the caller's scope. */
  public Result<ExplainedDecision> explain(Call call, SpiffeId caller, String path, Permission permission)
      throws Exception {
    call.permissions().requireWithinScope(path);
    return reader.read(call, view -> {
      List<ExplainedDecision> decisions = callers.withId(caller, view.position().sequence()).stream()
          .map(principal -> explain(call, view, principal, path, permission)).toList();
      return decisions.stream().filter(each -> each.decision instanceof AuthorizationDecision.Allowed).findFirst()
          .orElse(decisions.getLast());
    });
  }

  private ExplainedDecision explain(Call call, ReadView view, Principal principal, String path, Permission permission) {
    Explanation explanation = Explanation
        .combine(principal.grantees().stream().map(grantee -> view.explain(grantee, path, permission)).toList());
    AuthorizationDecision decision = authorizer.evaluate(principal, path, permission,
        (_, _, _) -> explanation.allowing());
    if (decision instanceof AuthorizationDecision.Denied(String rule, boolean isPermanent) && !isPermanent
        && !Authorizer.isDueToToken(rule)
        && principal.isAuthorizedByPolicies() && isGrantedToGroup(view, path, permission)) {
      decision = new AuthorizationDecision.Denied(
          rule + ", except to groups that no login has shown this identity to be in", false);
    }
    return new ExplainedDecision(
        WorkloadBinding.narrow(decision, principal, bindings.attributesOf(view, path, permission)),
        filterToCallerScope(call, explanation));
  }

  /** A group without a name matches no policy, so group policies lead its near misses and are never cut off. */
  private static boolean isGrantedToGroup(ReadView view, String path, Permission permission) {
    return view.explain(GroupGrantee.of("", ""), path, permission).nearMisses().stream()
        .anyMatch(near -> near.mismatch() == Explanation.Mismatch.GROUP);
  }

  /** A caller confined to a tenant sees the deciding policy and its own tenant's near misses, but no other tenant's. */
  private Explanation filterToCallerScope(Call call, Explanation explanation) {
    Optional<Scope> scope = call.principal().scope();
    if (scope.isEmpty()) {
      return explanation;
    }
    Optional<Integer> tenant = store.tenants().number(scope.get().tenant());
    return new Explanation(explanation.allowing(), explanation.nearMisses().stream()
        .filter(near -> tenant
            .equals(Optional.of(store.log().requireEntry(near.policy().sequence()).header().tenant()))
            && ScopedPolicyFilter.isOwnedByCaller(call, near.policy().text()))
        .toList());
  }

  /**
   * The likely mistakes.
   *
   * @param uncheckedPolicies the number of policies not checked against all paths because there are too many
   */
  public record Findings(List<PolicyLint.Finding> findings, long uncheckedPolicies) {}

  /**
   * Lints a tenant's policies.
   *
   * @param name the tenant's name; empty for the caller's own
   * @param drafts valid drafts to check as if they were active; empty to check the active policies
   */
  public Result<Findings> lint(Call call, String name, List<PolicyDraft> drafts) throws Exception {
    String tenant = name.isEmpty() ? Policies.tenantOf(call) : name;
    for (PolicyDraft draft : drafts) {
      ScopedPolicyFilter.requireInsideScope(call, draft.toPolicyText(tenant));
    }
    return reader.read(call, view -> lint(call, tenant, drafts, view.state()));
  }

  private Findings lint(Call call, String tenant, List<PolicyDraft> drafts, LogState view) throws Failure {
    PolicySet active = PolicySet.of(tenant,
        ScopedPolicyFilter.filterOwned(call, store.policies().activePolicies(tenants.requireNumber(tenant)).all()));
    TreeMap<String, ActivePolicy> proposed = new TreeMap<>();
    for (PolicyDraft draft : drafts) {
      proposed.put(draft.name(), new ActivePolicy(draft.name(), 1, view.sequence(), view.logTime(), view.logTime(),
          draft.toPolicyText(tenant)));
    }
    Collection<ActivePolicy> linted = proposed.isEmpty() ? active.all() : proposed.values();
    MatchesAnyResource matchesAnyResource = new MatchesAnyResource(tenant.isEmpty() ? "" : "tenants/" + tenant + "/");
    List<PolicyLint.Finding> findings = new ArrayList<>(
        PolicyLint.of(linted, active.with(proposed.values()), matchesAnyResource));
    for (ActivePolicy policy : linted) {
      // Another tenant's issuer is reported whether or not it exists: its tokens are confined to that tenant.
      IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern())
          .filter(group -> !(tenant.isEmpty() || group.tenant().isEmpty() || group.tenant().equals(tenant))
              || !callers.canHaveMembers(group))
          .ifPresent(group -> findings.add(new PolicyLint.Finding(policy.name(), PolicyLint.Rule.UNKNOWN_ISSUER,
              "no issuer '" + group.qualifiedIssuer() + "' provides groups here; give one of its roles a groups claim,"
                  + " and write a tenant's issuer as tenants/TENANT/ISSUER")));
    }
    if (proposed.isEmpty() && OperatorLockout.isClosedToOperators(view, tenants.requireNumber(tenant))) {
      linted.stream().filter(policy -> OperatorLockout.isWrittenByOperator(store, policy))
          .forEach(policy -> findings.add(new PolicyLint.Finding(policy.name(), PolicyLint.Rule.OPERATOR_WRITTEN,
              "an operator wrote this policy, and it grants access although the tenant is closed to "
                  + "operators; the tenant's pilot should delete it, and recreate it if it is needed")));
    }
    return new Findings(findings, matchesAnyResource.uncheckedPolicies);
  }

  /** Whether a policy matches any secret within its reach, or an operation. */
  private final class MatchesAnyResource implements Predicate<ActivePolicy> {
    private final String tenantPrefix;
    private int scanned;
    private long uncheckedPolicies;

    private MatchesAnyResource(String tenantPrefix) {
      this.tenantPrefix = tenantPrefix;
    }

    @Override
    public boolean test(ActivePolicy policy) {
      if (tenantPrefix.isEmpty() && !policy.reservedPaths().isEmpty()) {
        return true;
      }
      int strippedPrefixLength = policy.text().form() == PatternForm.FULL ? 0 : tenantPrefix.length();
      String prefix = tenantPrefix.substring(0, strippedPrefixLength) + policy.pathPrefix();
      boolean matchedOrGaveUp = store.secrets().hasMatchingPath(prefix.startsWith(tenantPrefix) ? prefix : tenantPrefix,
          path -> ++scanned > MAX_SCANNED || policy.matchesPath(path.substring(strippedPrefixLength)));
      uncheckedPolicies += scanned > MAX_SCANNED ? 1 : 0;
      return matchedOrGaveUp;
    }
  }
}
