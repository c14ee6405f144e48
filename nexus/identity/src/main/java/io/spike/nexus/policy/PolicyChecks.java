package io.spike.nexus.policy;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyLint;
import io.spike.store.policy.PolicySet;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks policies for likely mistakes. Thread-safe. */
public final class PolicyChecks {

  /** The maximum path matches per request, so that it stays short with many policies and secrets. */
  private static final int MAX_SCANNED = 2_000_000;

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final TrustedDomains domains;

  public PolicyChecks(EventStore store, Tenants tenants, LogReader reader, TrustedDomains domains) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.domains = domains;
  }

  /**
   * The likely mistakes.
   *
   * @param uncheckedPolicies the number of policies not checked against all paths because there are too many
   */
  public record Findings(List<PolicyLint.Finding> findings, long uncheckedPolicies) {}

  /**
   * Lints a tenant's policies. Fails for a draft whose patterns a write would reject.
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

  /** The {@link PolicyRisks} of all tenants, for a superuser. A tenant's policies are named {@code TENANT/POLICY}. */
  public Result<Findings> findAllRisks(Call call) throws Exception {
    return reader.read(call, view -> {
      RiskFindings risks = new RiskFindings(store, domains.names());
      List<PolicyLint.Finding> findings = new ArrayList<>();
      long unchecked = 0;
      for (Tenant tenant : new TreeMap<>(view.state().tenants()).values()) {
        long count = store.policies().count(tenant);
        if (count > 0 && store.keys().isTenantLoaded(tenant.number())) {
          String name = store.tenants().name(tenant.number()).orElseThrow();
          view.policies(tenant.number()).forEach(
              policy -> findings.addAll(risks.of(name, policy, (name.isEmpty() ? "" : name + "/") + policy.name())));
        } else {
          unchecked += count;
        }
      }
      return new Findings(findings, unchecked);
    });
  }

  /**
   * The result of {@link #respell}.
   *
   * @param failed the names of the drafts that have no such spelling
   */
  public record Respelled(List<PolicyDraft> changed, List<String> failed) {}

  /**
   * Rewrites those of the drafts that would be rejected as new policies, or lose access at the newest feature level.
   * Invalid ones are left for their write to report.
   *
   * @param name the tenant's name; empty for the caller's own
   * @param isFromGoSpike whether they have been deciding by Go SPIKE's rules, instead of this cluster's
   */
  public Result<Respelled> respell(Call call, String name, List<PolicyDraft> drafts, boolean isFromGoSpike)
      throws Exception {
    String tenant = name.isEmpty() ? Policies.tenantOf(call) : name;
    return reader.read(call, view -> {
      int level = isFromGoSpike ? FeatureLevel.FIRST : view.state().requireCluster().featureLevel();
      List<PolicyDraft> changed = new ArrayList<>();
      List<String> failed = new ArrayList<>();
      for (PolicyDraft draft : drafts) {
        if (draft.validationError() == null) {
          ActivePolicy policy = draft.toActivePolicy(tenant).atLevel(level);
          if (!policy.mistakes(tenant).isEmpty() || (tenant.isEmpty() && policy.writesPoliciesByWildcard())) {
            draft.respell(tenant, level).ifPresentOrElse(changed::add, () -> failed.add(draft.name()));
          }
        }
      }
      return new Respelled(changed, failed);
    });
  }

  private Findings lint(Call call, String tenant, List<PolicyDraft> drafts, LogState view)
      throws Failure, TenantClosedException {
    if (store.tenants().number(tenant).isEmpty()) {
      // A configuration can define a tenant together with its policies.
      for (PolicyDraft draft : drafts) {
        PatternRule.requireNoMistakes(tenant, draft);
      }
    }
    int number = tenants.requireNumber(tenant);
    Policies.requirePoliciesReadable(store, number);
    PolicySet active = PolicySet.of(tenant,
        ScopedPolicyFilter.filterOwned(call, PolicySet.withoutStarts(store.policies().activePolicies(number).all())));
    TreeMap<String, ActivePolicy> proposed = new TreeMap<>();
    for (PolicyDraft draft : drafts) {
      PatternRule.requireWritable(call, view, store.policies().activePolicies(number), draft);
      proposed.put(draft.name(), new ActivePolicy(draft.name(), 1, view.sequence(), view.logTime(), view.logTime(),
          draft.toPolicyText(tenant)));
    }
    Collection<ActivePolicy> linted = proposed.isEmpty() ? active.all() : proposed.values();
    MatchesAnyResource matchesAnyResource = new MatchesAnyResource(tenant.isEmpty() ? "" : "tenants/" + tenant + "/");
    PolicySet all = active.with(proposed.values());
    RiskFindings risks = new RiskFindings(store, domains.names());
    List<PolicyLint.Finding> findings = new ArrayList<>();
    for (ActivePolicy policy : linted) {
      List<PolicyLint.Finding> own = new ArrayList<>(PolicyLint.of(List.of(policy), all, matchesAnyResource));
      risks.addTo(own, tenant, policy);
      findings.addAll(own);
      // Another tenant's issuer is reported whether or not it exists: its tokens are confined to that tenant.
      IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern())
          .filter(group -> !(tenant.isEmpty() || group.tenant().isEmpty() || group.tenant().equals(tenant))
              || !domains.callers().canHaveMembers(group))
          .ifPresent(group -> findings.add(new PolicyLint.Finding(policy.name(), PolicyLint.Rule.UNKNOWN_ISSUER,
              "no issuer '" + group.qualifiedIssuer() + "' provides groups here; give one of its roles a groups claim,"
                  + " and write a tenant's issuer as tenants/TENANT/ISSUER")));
    }
    if (proposed.isEmpty() && OperatorLockout.isClosedToOperators(view, number)) {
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
      if (policy.text().grantsTransit() && matchesTransitKey(policy)) {
        return true;
      }
      String prefix = tenantPrefix.substring(0, strippedPrefixLength) + policy.pathPrefix();
      boolean matchedOrGaveUp = store.secrets().hasMatchingPath(prefix.startsWith(tenantPrefix) ? prefix : tenantPrefix,
          path -> ++scanned > MAX_SCANNED || policy.matchesPath(path.substring(strippedPrefixLength)));
      uncheckedPolicies += scanned > MAX_SCANNED ? 1 : 0;
      return matchedOrGaveUp;
    }

    /** Also true for a system policy that can reach other tenants, whose keys may be sealed. */
    private boolean matchesTransitKey(ActivePolicy policy) {
      String tenant = TenantPath.tenantOfPrefix(tenantPrefix.isEmpty() ? policy.pathPrefix() : tenantPrefix);
      if (tenant.isEmpty()
          && ("tenants/".startsWith(policy.pathPrefix()) || policy.pathPrefix().startsWith("tenants/"))) {
        return true;
      }
      Optional<Integer> number = store.tenants().number(tenant);
      if (number.isEmpty() || !store.keys().isTenantLoaded(number.get())) {
        return number.isPresent();
      }
      boolean matchedOrGaveUp = store.transitKeys().actionPaths(number.get(), tenant)
          .anyMatch(path -> ++scanned > MAX_SCANNED || policy.appliesTo(path, Permission.EXECUTE));
      uncheckedPolicies += scanned > MAX_SCANNED ? 1 : 0;
      return matchedOrGaveUp;
    }
  }
}
