package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.store.log.LogState;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The one place that decides who may do what, for every route of every face; what an operation needs stands in
 * {@link Operation}. Immutable.
 *
 * <p>The scope that an ID is confined to comes first, which no policy widens, then built-in roles, then policies; what none
 * allows is denied. A decision uses the rights of the newest view or of newer ones, never older: who binds what follows to that
 * view learns when rights have moved on meanwhile.
 */
public final class Authorizer {

  private static final AuthorizationDecision ANYBODY = new AuthorizationDecision.Allowed("any identity");
  private static final AuthorizationDecision[] BY_ROLE = Arrays.stream(Role.values())
      .map(role -> new AuthorizationDecision.Allowed("role " + role.path())).toArray(AuthorizationDecision[]::new);
  private static final String TENANTS = "tenants/";

  private final Roles trustRoots;
  private final PolicyLookup policies;
  private final TenantLookup tenants;

  /** What is in force. */
  @FunctionalInterface
  public interface PolicyLookup {
    /**
     * The policy that allows it; empty when none does.
     *
     * @param caller SPIFFE ID
     * @param path as sent, perhaps not valid
     */
    Optional<ActivePolicy> allowing(String caller, String path, Permission wanted);
  }

  /** Which tenants there are. */
  @FunctionalInterface
  public interface TenantLookup {
    /** The number of the tenant of this name; empty where none is known. */
    Optional<Integer> number(String name);

    /**
     * Whether superusers neither get nor change the secret at {@code path} now, a path as sent: its tenant is closed to them, and
     * none holds a grant.
     */
    default boolean isClosedToOperators(String path) {
      return false;
    }
  }

  /** Judges by the built-in IDs below these trust roots, by policies, and by whether the tenant serves. */
  public Authorizer(Roles trustRoots, PolicyLookup policies, TenantLookup tenants) {
    this.trustRoots = trustRoots;
    this.policies = policies;
    this.tenants = tenants;
  }

  /** Who a verified ID is. */
  public Principal principal(SpiffeId id) {
    return Principal.of(trustRoots, id);
  }

  /**
   * Judges one access.
   *
   * @param view taken before: rights are those in force there or later, and the caller binds what follows to it
   */
  public AuthorizationDecision authorize(Access access, LogState view) {
    AuthorizationDecision decision = authorize(access);
    if (!(decision instanceof AuthorizationDecision.Allowed) || !access.operation().needsTenantToServe()) {
      return decision;
    }
    // Whoever has no right is not told of the tenant's state.
    return tenant(access, view).map(Tenant::state).filter(state -> state != Tenant.State.ACTIVE)
        .<AuthorizationDecision>map(AuthorizationDecision.Closed::new).orElse(decision);
  }

  /** The tenant whose secrets, policies or keys an access needs; empty where it needs none, or one that does not exist. */
  public Optional<Tenant> tenant(Access access, LogState view) {
    return access.operation().needsTenantToServe()
        ? tenants.number(access.tenant()).map(view.tenants()::get)
        : Optional.empty();
  }

  /** Judges the access as if its tenant served. */
  AuthorizationDecision authorize(Access access) {
    Principal principal = access.principal();
    Operation operation = access.operation();
    Optional<Scope> scope = principal.scope();
    if (scope.isPresent() && operation.scoped() != Operation.Scoped.AS_OTHERS) {
      return decision(scope.get(), isInside(scope.get(), operation, access.resource()));
    }
    RequiredPermissions needs = operation.needs();
    for (Role role : needs.roles()) {
      if (principal.has(role)) {
        return operation.isOfValues() ? operator(access.resource()) : allowed(role);
      }
    }
    if (operation == Operation.SECRET_METADATA && principal.has(Role.SUPERUSER)) {
      return allowed(Role.SUPERUSER);
    }
    @Nullable
    Permission wanted = needs.permission();
    if (wanted != null) {
      return authorize(principal, access.resource(), wanted, policies);
    }
    return needs.roles().isEmpty()
        ? ANYBODY
        : new AuthorizationDecision.Denied("not of role " + needs.roles().getFirst().path(), true);
  }

  /**
   * The operation counts as well as the resource: a secret may lie at a path that stands for operations elsewhere. What stands
   * for operations is the scope's own, unless it names another tenant. A list is asked for as an operation, or judged name by name.
   */
  private static boolean isInside(Scope scope, Operation operation, String resource) {
    boolean entitled = switch (operation.scoped()) {
      case NOBODY -> false;
      case PILOT -> !scope.auditor();
      case PILOT_AND_AUDITOR, AS_OTHERS -> true;
    };
    boolean isName = operation == Operation.SECRET_LIST && !resource.equals(ReservedPaths.SECRETS);
    return entitled && (!scope.isPart() || operation.isOfParts())
        && (operation.isOfOneSecret() || isName || resource.startsWith(TENANTS)
            ? scope.covers(resource)
            : scope.isOfTenant());
  }

  private static AuthorizationDecision decision(Scope scope, boolean inside) {
    return inside
        ? new AuthorizationDecision.Allowed(scope.toString())
        : new AuthorizationDecision.Denied("outside " + scope, true);
  }

  /** Judges whether the same access, to a secret, is allowed by super rights, whatever lesser ones do. */
  public AuthorizationDecision authorizeSuper(Access access) {
    return authorize(access.principal(), access.resource(), Permission.SUPER, policies);
  }

  /** Judges by roles and by {@code inForce} what policies can allow on a secret, or on a path that stands for operations. */
  public AuthorizationDecision authorize(Principal principal, String path, Permission wanted, PolicyLookup inForce) {
    if (principal.has(Role.SUPERUSER)) {
      return operator(path);
    }
    boolean cipher = wanted == Permission.EXECUTE && path.equals(ReservedPaths.CIPHER);
    if (principal.has(Role.LITE)) {
      return cipher
          ? allowed(Role.LITE)
          : new AuthorizationDecision.Denied("role " + Role.LITE.path() + " has no secrets and no policies", true);
    }
    if (principal.has(Role.AUDITOR)) {
      return new AuthorizationDecision.Denied(
          "role " + Role.AUDITOR.path() + " has no values, no lists and changes nothing", true);
    }
    Optional<Scope> confined = principal.scope();
    if (confined.isPresent()) {
      Scope scope = confined.get();
      // The cipher's keys are the whole tenant's.
      return cipher && !scope.auditor() && scope.isOfTenant() && !scope.isPart()
          ? byPolicies(principal, path, wanted, inForce)
          : decision(scope, !scope.auditor() && scope.covers(path));
    }
    return byPolicies(principal, path, wanted, inForce);
  }

  /** What a superuser may, at the path of a secret or of an operation. */
  private AuthorizationDecision operator(String path) {
    return tenants.isClosedToOperators(path)
        ? new AuthorizationDecision.Denied("the tenant is closed to operators, and there is no grant", false)
        : allowed(Role.SUPERUSER);
  }

  private static AuthorizationDecision byPolicies(Principal principal, String path, Permission wanted,
      PolicyLookup inForce) {
    return inForce.allowing(principal.toString(), path, wanted)
        .<AuthorizationDecision>map(policy -> new AuthorizationDecision.Allowed(policy.toString()))
        .orElseGet(() -> new AuthorizationDecision.Denied("no policy allows " + wanted.word(), false));
  }

  private static AuthorizationDecision allowed(Role role) {
    return BY_ROLE[role.ordinal()];
  }
}
