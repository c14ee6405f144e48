package io.spike.nexus.policy;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Reader;
import io.spike.nexus.secret.Bindings;
import io.spike.nexus.tenant.OperatorClosure;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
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
  private final Reader reader;
  private final Authorizer authorizer;
  private final Bindings bindings;

  public PolicyChecks(EventStore store, Tenants tenants, Reader reader, Authorizer authorizer, Bindings bindings) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.authorizer = authorizer;
    this.bindings = bindings;
  }

  /**
   * The result of an explain request.
   *
   * @param decision the decision that a real call would get
   * @param explanation the policies consulted, limited to those that the caller may see
   */
  public record Explained(AuthorizationDecision decision, Explanation explanation) {}

  /** Explains an access by {@code caller}; {@code path} must be in the caller's scope. */
  public Result<Explained> explain(Call call, SpiffeId caller, String path, Permission permission) throws Exception {
    call.permissions().requireWithin(path);
    return reader.read(call, view -> {
      Explanation explanation = within(call, view.explain(caller.toString(), path, permission));
      Principal principal = authorizer.principal(caller);
      AuthorizationDecision decision = authorizer.authorize(principal, path, permission,
          (_, _, _) -> explanation.allowing());
      return new Explained(WorkloadBinding.narrow(decision, principal, bindings.of(view, path, permission)),
          explanation);
    });
  }

  /** A caller confined to a tenant sees the deciding policy and its own tenant's near misses, but no other tenant's. */
  private Explanation within(Call call, Explanation explanation) {
    Optional<Scope> scope = call.principal().scope();
    if (scope.isEmpty()) {
      return explanation;
    }
    Optional<Integer> tenant = store.tenants().number(scope.get().tenant());
    return new Explanation(explanation.allowing(), explanation.nearMisses().stream()
        .filter(near -> tenant
            .equals(Optional.of(store.log().requireEntry(near.policy().sequence()).header().tenant()))
            && OwnPolicies.has(call, near.policy().text()))
        .toList());
  }

  /**
   * The likely mistakes.
   *
   * @param unchecked the number of policies not checked against all paths because there are too many
   */
  public record Findings(List<PolicyLint.Finding> findings, long unchecked) {}

  /**
   * Lints a tenant's policies.
   *
   * @param name the tenant's name; empty for the caller's own
   * @param drafts valid drafts to check as if they were active; empty to check the active policies
   */
  public Result<Findings> lint(Call call, String name, List<PolicyDraft> drafts) throws Exception {
    String tenant = name.isEmpty() ? Policies.tenantOf(call) : name;
    for (PolicyDraft draft : drafts) {
      OwnPolicies.requireInside(call, draft.text(tenant));
    }
    return reader.read(call, view -> lint(call, tenant, drafts, view.state()));
  }

  private Findings lint(Call call, String tenant, List<PolicyDraft> drafts, LogState view) throws Failure {
    PolicySet active = PolicySet.of(tenant, OwnPolicies.of(call, store.policies().of(tenants.known(tenant)).all()));
    TreeMap<String, ActivePolicy> proposed = new TreeMap<>();
    for (PolicyDraft draft : drafts) {
      proposed.put(draft.name(), new ActivePolicy(draft.name(), 1, view.sequence(), view.logTime(), view.logTime(),
          draft.text(tenant)));
    }
    Collection<ActivePolicy> linted = proposed.isEmpty() ? active.all() : proposed.values();
    Use use = new Use(tenant.isEmpty() ? "" : "tenants/" + tenant + "/");
    List<PolicyLint.Finding> findings = new ArrayList<>(PolicyLint.of(linted, active.with(proposed.values()), use));
    if (proposed.isEmpty() && OperatorClosure.isClosed(view, tenants.known(tenant))) {
      linted.stream().filter(policy -> OperatorClosure.isByOperator(store, policy))
          .forEach(policy -> findings.add(new PolicyLint.Finding(policy.name(), PolicyLint.Rule.OPERATOR_WRITTEN,
              "an operator wrote this policy, and it grants access although the tenant is closed to "
                  + "operators; the tenant's pilot should delete it, and recreate it if it is needed")));
    }
    return new Findings(findings, use.unchecked);
  }

  /** Whether a policy matches any secret within its reach, or an operation. */
  private final class Use implements Predicate<ActivePolicy> {
    private final String root;
    private int scanned;
    private long unchecked;

    private Use(String root) {
      this.root = root;
    }

    @Override
    public boolean test(ActivePolicy policy) {
      if (root.isEmpty() && !policy.reserved().isEmpty()) {
        return true;
      }
      int outer = policy.text().form() == PatternForm.FULL ? 0 : root.length();
      String prefix = root.substring(0, outer) + policy.pathPrefix();
      boolean stopped = store.secrets().anyPath(prefix.startsWith(root) ? prefix : root,
          path -> ++scanned > MAX_SCANNED || policy.matchesPath(path.substring(outer)));
      unchecked += scanned > MAX_SCANNED ? 1 : 0;
      return stopped;
    }
  }
}
