package io.spike.nexus.inspect.access;

import io.spike.api.AsOf;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.AuthorizationDecision;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.nexus.secret.SecretBindingLookup.Restrictions;
import io.spike.store.EventStore;
import io.spike.store.StoredPolicies;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyState;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers every report's question whether a request is allowed, by running the {@link Authorizer} of real requests on the
 * report's point in time. For one report; not thread-safe.
 */
public final class AccessEvaluator {

  private static final int SYSTEM = 0;

  private final EventStore store;
  private final ReadView view;
  private final TenantsInView tenants;
  private final Function<String, Restrictions> restrictions;
  private final Map<Integer, PolicySet> policySets = new HashMap<>();
  private final Authorizer authorizer;
  private final Authorizer.PolicyLookup policies;
  private Optional<ActivePolicy> lastAllowingPolicy = Optional.empty();
  private Map.@Nullable Entry<String, Restrictions> lastRestrictions;

  /**
   * @param decision by roles, policies and the secret's binding
   * @param policy the policy that allows it; empty if a role does or it is denied
   * @param unavailable why a granted request fails all the same; empty if it does not
   */
  public record Verdict(AuthorizationDecision decision, Optional<ActivePolicy> policy, String unavailable) {

    static Verdict denied(String reason) {
      return new Verdict(new AuthorizationDecision.Denied(reason, true), Optional.empty(), "");
    }

    /** Whether the caller has the permission, usable at present or not. */
    public boolean isGranted() {
      return decision instanceof AuthorizationDecision.Allowed;
    }

    boolean succeeds() {
      return isGranted() && unavailable.isEmpty();
    }

    /** The role or policy that grants it, or the reason for the denial. */
    public String rule() {
      return switch (decision) {
        case AuthorizationDecision.Allowed(String rule) -> rule;
        case AuthorizationDecision.Denied(String rule, boolean _) -> rule;
        case AuthorizationDecision.TenantNotServing(Tenant.State state) -> describe(state);
      };
    }
  }

  AccessEvaluator(EventStore store, Authorizer real, SecretBindingLookup bindings, ReadView view,
      @Nullable AsOf moment) {
    this.store = store;
    this.view = view;
    this.tenants = new TenantsInView(store, view);
    this.restrictions = path -> bindings.find(view, moment, path);
    this.policies = view.isPast() ? this::findInPolicySets : real.policies();
    this.authorizer = (view.isPast() ? real.withTenants(tenants) : real).withPolicies(this::findAllowingPolicy);
  }

  /** @param assumed null to look policies up in the sets */
  private AccessEvaluator(AccessEvaluator base, Authorizer.@Nullable PolicyLookup assumed) {
    this.store = base.store;
    this.view = base.view;
    this.tenants = base.tenants;
    this.restrictions = base::restrictionsOf;
    this.policies = assumed == null ? this::findInPolicySets : assumed;
    this.authorizer = base.authorizer.withPolicies(this::findAllowingPolicy);
  }

  /** As if a tenant had these policies in place of its own. */
  AccessEvaluator withPolicies(int tenant, PolicySet proposed) {
    AccessEvaluator changed = new AccessEvaluator(this, null);
    changed.policySets.put(tenant, proposed);
    return changed;
  }

  /** As if every caller had started the access that it has on demand. Never for deciding what the report's reader may see. */
  public AccessEvaluator countingOnDemand() {
    return new AccessEvaluator(this, (caller, path, permission) -> policies.findAllowingPolicy(caller, path, permission)
        .or(() -> policySetsFor(path).stream().flatMap(set -> set.findOnDemandPolicy(caller, path, permission).stream())
            .findFirst()));
  }

  /** The state of one of the policies that {@link #policySetsFor} has returned for this path. */
  public PolicyState stateOf(ActivePolicy policy, String path) {
    return policySetsFor(path).stream()
        .filter(set -> set.policy(policy.name()).filter(own -> own.sequence() == policy.sequence()).isPresent())
        .map(set -> set.stateOf(policy)).findFirst().orElse(PolicyState.IN_FORCE);
  }

  /** As if {@code policy} were the only one and matched the request; with an empty one, as if there were none. */
  public AccessEvaluator assuming(Optional<ActivePolicy> policy) {
    return new AccessEvaluator(this, (_, _, _) -> policy);
  }

  /** The first that is granted, or else the first. */
  Verdict decide(Principal caller, List<AccessRequest> alternatives) {
    Verdict first = decide(caller, alternatives.getFirst());
    // A scope narrows a listing before any name is authorized.
    boolean isInScope = caller.scope().map(scope -> scope.covers(alternatives.getFirst().path())).orElse(true);
    return first.isGranted() || !isInScope
        ? first
        : alternatives.stream().skip(1).map(request -> decide(caller, request)).filter(Verdict::isGranted).findFirst()
            .map(other -> new Verdict(other.decision, other.policy,
                other.unavailable.isEmpty() ? unavailable(alternatives.getFirst()) : other.unavailable))
            .orElse(first);
  }

  public Verdict decide(Principal caller, AccessRequest request) {
    Access access = new Access(caller, request.operation(), request.path());
    AuthorizationDecision decision = authorize(caller, access, request);
    return decision instanceof AuthorizationDecision.Allowed
        ? new Verdict(decision, lastAllowingPolicy, unavailable(authorizer.requiredTenant(access), request))
        : new Verdict(decision, Optional.empty(), "");
  }

  /** As {@link Verdict#isGranted}, but reads no metadata for an administrator. */
  public boolean isGranted(Principal caller, AccessRequest request) {
    Access access = new Access(caller, request.operation(), request.path());
    return authorize(caller, access, request) instanceof AuthorizationDecision.Allowed;
  }

  private AuthorizationDecision authorize(Principal caller, Access access, AccessRequest request) {
    lastAllowingPolicy = Optional.empty();
    AuthorizationDecision decision = request.operation().permission().equals(Optional.of(request.permission()))
        ? authorizer.authorize(access)
        : authorizer.authorizeWith(request.permission(), access);
    return request.readsContent() && decision instanceof AuthorizationDecision.Allowed
        && !WorkloadBinding.isExempt(caller)
            ? WorkloadBinding.narrow(decision, caller, restrictionsOf(request.path()).attributes())
            : decision;
  }

  /** Why the request fails for every caller; empty if it does not. */
  String unavailable(AccessRequest request) {
    return unavailable(Optional.of(tenantOf(request.path())), request);
  }

  private String unavailable(Optional<Integer> tenant, AccessRequest request) {
    Tenant.State state = tenant.map(tenants::state).orElse(Tenant.State.ACTIVE);
    if (!request.operation().isServedIn(state)) {
      return describe(state);
    }
    if (!request.readsContent()) {
      return "";
    }
    Restrictions secret = restrictionsOf(request.path());
    return secret.attributes().isValid(secret.time())
        ? ""
        : secret.attributes().isExpired(secret.time()) ? "the secret has expired" : "the secret is not yet valid";
  }

  private static String describe(Tenant.State state) {
    return "the tenant is " + state.name().toLowerCase(Locale.ROOT);
  }

  /** The only workload that may make the request; empty if there is no such limit. */
  public String boundId(AccessRequest request) {
    return request.readsContent() ? restrictionsOf(request.path()).attributes().spiffeId() : "";
  }

  private Restrictions restrictionsOf(String path) {
    Map.Entry<String, Restrictions> last = lastRestrictions;
    if (last == null || !last.getKey().equals(path)) {
      last = Map.entry(path, restrictions.apply(path));
      lastRestrictions = last;
    }
    return last.getValue();
  }

  private Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission) {
    lastAllowingPolicy = policies.findAllowingPolicy(caller, path, permission);
    return lastAllowingPolicy;
  }

  private Optional<ActivePolicy> findInPolicySets(String caller, String path, Permission permission) {
    return policySetsFor(path).stream().flatMap(set -> set.findAllowingPolicy(caller, path, permission).stream())
        .findFirst();
  }

  /** The policies that decide requests for a path, in the order in which they are consulted. */
  public List<PolicySet> policySetsFor(String path) {
    int tenant = tenantOf(path);
    return StoredPolicies.applicableSets(tenant, tenants.isClosed(tenant), this::policySet);
  }

  private PolicySet policySet(int tenant) {
    return policySets.computeIfAbsent(tenant, _ -> store.keys().isTenantLoaded(tenant)
        ? view.policySet(tenant)
        : PolicySet.of(store.tenants().name(tenant).orElse(""), List.of()));
  }

  /** The system tenant if the path's does not exist. */
  int tenantOf(String path) {
    return TenantPath.find(path).flatMap(parsed -> view.tenantNumber(parsed.tenant())).orElse(SYSTEM);
  }
}
