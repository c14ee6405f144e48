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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes all authorization decisions, for every route of every API. {@link Operation} declares the required permissions.
 * A scope is the path prefix to which an administrator or auditor is limited; a view is a snapshot of the applied log
 * state. Immutable.
 *
 * <p>The credential's tenant restriction and the caller's scope are checked first, and no policy widens them; then
 * built-in roles, then policies. The default is deny. A decision uses the permissions of the given view or a newer one, never an older one, so a caller that binds
 * its work to that view detects later permission changes.
 */
public final class Authorizer {

  /** The resource of the routes that name a policy's tenant. They need a role, which a recorded denial must show. */
  public static final String TENANT_POLICIES = ReservedPaths.ACL + "/tenant";
  static final String OTHER_TENANT_REASON = DenialReason.TOKEN_OF_OTHER_TENANT.code();

  private static final String SYSTEM_ISSUER_REASON = DenialReason.TOKEN_OF_SYSTEM_ISSUER.code();
  private static final AuthorizationDecision ALLOW_ANYONE = new AuthorizationDecision.Allowed("any identity");
  private static final AuthorizationDecision[] ALLOWED_BY_ROLE = Arrays.stream(Role.values())
      .map(role -> new AuthorizationDecision.Allowed("role " + role.path())).toArray(AuthorizationDecision[]::new);
  private static final String TENANT_PATH_PREFIX = "tenants/";

  private final Roles trustRoots;
  private final PolicyLookup policies;
  private final TenantLookup tenants;
  private final Predicate<String> isBlocked;

  /** Looks up the active policies. */
  @FunctionalInterface
  public interface PolicyLookup {
    /** The policy that allows the SPIFFE ID or group {@code caller} access to {@code path} (as sent, possibly invalid). */
    Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission);
  }

  /** Looks up tenants. */
  @FunctionalInterface
  public interface TenantLookup {
    /** The number of the named tenant; empty if unknown. */
    Optional<Integer> findNumber(String name);

    /**
     * Whether superusers are currently barred from the secret at {@code path} (as sent): its tenant is closed to them
     * and there is no break-glass access.
     */
    default boolean isClosedToOperators(String path) {
      return false;
    }
  }

  /** Without any blocked SPIFFE ID. */
  public Authorizer(Roles trustRoots, PolicyLookup policies, TenantLookup tenants) {
    this(trustRoots, policies, tenants, _ -> false);
  }

  public Authorizer(Roles trustRoots, PolicyLookup policies, TenantLookup tenants, Predicate<String> isBlocked) {
    this.isBlocked = isBlocked;
    this.trustRoots = trustRoots;
    this.policies = policies;
    this.tenants = tenants;
  }

  /** The same rules over other policies, for reports about proposed or earlier ones. */
  public Authorizer withPolicies(PolicyLookup other) {
    return new Authorizer(trustRoots, other, tenants, isBlocked);
  }

  /** The same rules over an earlier state of the tenants. */
  public Authorizer withTenants(TenantLookup other) {
    return new Authorizer(trustRoots, policies, other, isBlocked);
  }

  public PolicyLookup policies() {
    return policies;
  }

  /** See {@link TenantLookup#isClosedToOperators}. */
  public boolean isClosedToOperators(String path) {
    return tenants.isClosedToOperators(path);
  }

  /** Whether the access would be denied if its tenant were closed to operators, and there were no break-glass access. */
  boolean isOperatorAccess(Access access) {
    return withTenants(new TenantLookup() {
      @Override
      public Optional<Integer> findNumber(String name) {
        return tenants.findNumber(name);
      }

      @Override
      public boolean isClosedToOperators(String path) {
        return true;
      }
    }).authorize(access) instanceof AuthorizationDecision.Denied;
  }

  /** Whether a SPIFFE ID is blocked now. {@link Permissions} checks that with the credential, before any decision. */
  public boolean isBlocked(String id) {
    return isBlocked.test(id);
  }

  public Principal principal(SpiffeId id) {
    return Principal.of(trustRoots, id);
  }

  public Principal principal(Credential credential) {
    return Principal.of(trustRoots, credential);
  }

  /**
   * Authorizes an access.
   *
   * @param view taken beforehand; the decision uses its permissions or later ones, and the caller binds its work to it
   */
  public AuthorizationDecision authorize(Access access, LogState view) {
    AuthorizationDecision decision = authorize(access);
    if (!(decision instanceof AuthorizationDecision.Allowed) || !access.operation().dependsOnTenantState()) {
      return decision;
    }
    // Do not reveal the tenant's state to unauthorized callers.
    return tenant(access, view).map(Tenant::state).filter(state -> !access.operation().isServedIn(state))
        .<AuthorizationDecision>map(AuthorizationDecision.TenantNotServing::new).orElse(decision);
  }

  /**
   * The tenant whose secrets, policies or keys the access needs; empty if it needs none or the tenant does not exist.
   */
  public Optional<Tenant> tenant(Access access, LogState view) {
    return requiredTenant(access).map(view.tenants()::get);
  }

  /** The number of the tenant that must be serving for the access. */
  public Optional<Integer> requiredTenant(Access access) {
    return access.operation().dependsOnTenantState() ? tenants.findNumber(access.tenant()) : Optional.empty();
  }

  /** Authorizes the access, ignoring the tenant's state. */
  public AuthorizationDecision authorize(Access access) {
    Principal principal = access.principal();
    if (principal.restrictedTenant().isEmpty()) {
      return authorizeByIdentity(access);
    }
    if (!isWithinRestriction(access)) {
      return new AuthorizationDecision.Denied(OTHER_TENANT_REASON, true);
    }
    AuthorizationDecision decision = authorizeByIdentity(access);
    // The permission to list all secrets still covers the names in the one tenant.
    return decision instanceof AuthorizationDecision.Denied && access.operation() == Operation.SECRET_LIST
        && principal.scope().isEmpty()
            ? authorizeByIdentity(new Access(principal, Operation.SECRET_LIST, ReservedPaths.SECRETS))
            : decision;
  }

  /** A restricted credential keeps a scope inside its tenant. Otherwise it covers that tenant's secrets and cipher. */
  private static boolean isWithinRestriction(Access access) {
    Principal principal = access.principal();
    boolean isOwnTenant = principal.tenant().equals(principal.restrictedTenant());
    return switch (access.operation()) {
      case LOGIN, TOKEN_CHANGE, ACCESS_START, CAPABILITIES_READ, HEALTH_READ, CHECKPOINT_READ, OFFLINE_COPY -> true;
      case CIPHER_ENCRYPT, CIPHER_DECRYPT -> isOwnTenant;
      // Each name and each change is authorized separately.
      case SECRET_NAMES, WATCH -> isOwnTenant || principal.scope().isEmpty();
      default -> principal.scope().isPresent()
          ? isOwnTenant
          : access.operation().targetsSecretPath()
              && access.resource().startsWith(TENANT_PATH_PREFIX + principal.restrictedTenant() + "/");
    };
  }

  private AuthorizationDecision authorizeByIdentity(Access access) {
    Principal principal = access.principal();
    Operation operation = access.operation();
    Optional<Scope> scope = principal.scope();
    if (scope.isPresent() && operation.scopedRoles() != Operation.ScopedRoles.AS_OTHERS) {
      return scopeDecision(scope.get(), isAllowedInScope(scope.get(), operation, access.resource()));
    }
    RequiredPermissions required = operation.requiredPermissions();
    for (Role role : required.roles()) {
      if (principal.has(role)) {
        if (!Credential.TOKEN_ROLES.contains(role)
            && principal.credential().method() != Credential.Method.CERTIFICATE) {
          return new AuthorizationDecision.Denied("role " + role.path() + " needs a client certificate", true);
        }
        return operation.accessesValues() ? authorizeSuperuser(access.resource()) : allowedByRole(role);
      }
    }
    if (operation == Operation.SECRET_METADATA && principal.has(Role.SUPERUSER)) {
      return allowedByRole(Role.SUPERUSER);
    }
    @Nullable
    Permission permission = required.permission();
    if (permission != null) {
      return authorize(principal, access.resource(), permission);
    }
    return required.roles().isEmpty()
        ? ALLOW_ANYONE
        : new AuthorizationDecision.Denied("not of role " + required.roles().getFirst().path(), true);
  }

  /**
   * Considers the operation as well as the resource, because a secret's path may equal a path that stands for an
   * operation. Such a path is within the scope unless it names another tenant. A list is authorized either as an
   * operation or name by name.
   */
  private static boolean isAllowedInScope(Scope scope, Operation operation, String resource) {
    boolean entitled = switch (operation.scopedRoles()) {
      case NOBODY -> false;
      case PILOT -> !scope.auditor();
      case PILOT_AND_AUDITOR, AS_OTHERS -> true;
    };
    boolean listsSecretPath = operation == Operation.SECRET_LIST && !resource.equals(ReservedPaths.SECRETS);
    return entitled && (!scope.isNested() || operation.allowsNestedScopes())
        && (operation.targetsOnePath() || listsSecretPath || resource.startsWith(TENANT_PATH_PREFIX)
            ? scope.covers(resource)
            : scope.hasValidTenant());
  }

  private static AuthorizationDecision scopeDecision(Scope scope, boolean inside) {
    return inside
        ? new AuthorizationDecision.Allowed(scope.toString())
        : new AuthorizationDecision.Denied("outside " + scope, true);
  }

  /** Authorizes an access to a secret as if its operation needed this permission. */
  public AuthorizationDecision authorizeWith(Permission permission, Access access) {
    return access.principal().restrictedTenant().isEmpty() || isWithinRestriction(access)
        ? authorize(access.principal(), access.resource(), permission)
        : new AuthorizationDecision.Denied(OTHER_TENANT_REASON, true);
  }

  /** Authorizes by roles and policies a permission on a secret, or on a path that stands for an operation. */
  private AuthorizationDecision authorize(Principal principal, String path, Permission permission) {
    if (principal.has(Role.SUPERUSER)) {
      return authorizeSuperuser(path);
    }
    boolean cipher = permission == Permission.EXECUTE && path.equals(ReservedPaths.CIPHER);
    if (principal.has(Role.LITE)) {
      return cipher
          ? allowedByRole(Role.LITE)
          : new AuthorizationDecision.Denied("role " + Role.LITE.path() + " has no secrets and no policies", true);
    }
    if (principal.has(Role.AUDITOR)) {
      return new AuthorizationDecision.Denied(
          "role " + Role.AUDITOR.path() + " has no values, no lists and changes nothing", true);
    }
    Optional<Scope> callerScope = principal.scope();
    if (callerScope.isPresent()) {
      Scope scope = callerScope.get();
      // Cipher keys belong to the whole tenant.
      return cipher && !scope.auditor() && scope.hasValidTenant() && !scope.isNested()
          ? authorizeByPolicies(principal, path, permission)
          : scopeDecision(scope, !scope.auditor() && scope.covers(path));
    }
    // Otherwise a superuser could enter a closed tenant by issuing itself the ID of one of its workloads.
    if (principal.isFromSystemIssuer()
        && tenants.isClosedToOperators(cipher ? TENANT_PATH_PREFIX + principal.tenant() + "/" + path : path)) {
      return new AuthorizationDecision.Denied(SYSTEM_ISSUER_REASON, false);
    }
    return authorizeByPolicies(principal, path, permission);
  }

  /** The decision for a superuser on the path of a secret or an operation. */
  private AuthorizationDecision authorizeSuperuser(String path) {
    return tenants.isClosedToOperators(path)
        ? new AuthorizationDecision.Denied("the tenant is closed to operators, and has no break-glass access in effect",
            false)
        : allowedByRole(Role.SUPERUSER);
  }

  private AuthorizationDecision authorizeByPolicies(Principal principal, String path, Permission permission) {
    for (String grantee : principal.grantees()) {
      Optional<ActivePolicy> policy = policies.findAllowingPolicy(grantee, path, permission);
      if (policy.isPresent()) {
        return new AuthorizationDecision.Allowed(policy.get().toString());
      }
    }
    // Audit filters match this text, and reports call the action "read".
    Permission named = permission == Permission.GET ? Permission.READ : permission;
    return new AuthorizationDecision.Denied("no policy allows " + named.wireName(), false);
  }

  private static AuthorizationDecision allowedByRole(Role role) {
    return ALLOWED_BY_ROLE[role.ordinal()];
  }
}
