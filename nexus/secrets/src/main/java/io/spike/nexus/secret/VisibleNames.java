package io.spike.nexus.secret;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes each name in a listing separately. A listing within one tenant counts as a request to that tenant, like a
 * read: the tenant must be serving, and its rate limit applies. A caller who could see nothing there learns nothing of
 * its state and uses none of its limit. For one read.
 */
final class VisibleNames {

  private final Call call;
  private final LogState state;
  private final @Nullable Tenant tenant;

  private VisibleNames(Call call, LogState state, @Nullable Tenant tenant) {
    this.call = call;
    this.state = state;
    this.tenant = tenant;
  }

  /**
   * The filter for names that begin with {@code prefix}.
   *
   * @throws io.spike.nexus.access.TenantClosedException if their tenant is not serving and the caller may know that
   * @throws io.spike.nexus.call.Failure if that tenant's rate limit is reached
   */
  static VisibleNames forPrefix(String prefix, Call call, EventStore store, LogState state) throws Exception {
    // Append a character so that a prefix that ends at the tenant's name parses as a path in that tenant.
    @Nullable
    Tenant tenant = TenantPath.find(prefix + "-").map(TenantPath::tenant).filter(name -> !name.isEmpty())
        .flatMap(store.tenants()::number).map(state.tenants()::get).orElse(null);
    VisibleNames names = new VisibleNames(call, state, tenant);
    if (tenant != null && names.wouldSeeAnyBelow(prefix)) {
      call.requireTenantAccess(tenant);
    }
    return names;
  }

  /**
   * Whether the caller could see names under {@code prefix} if the tenant were serving. A sealed tenant has no names to
   * check.
   */
  private boolean wouldSeeAnyBelow(String prefix) {
    return call.principal().scope().map(scope -> prefix.startsWith(scope.pathPrefix()))
        .orElseGet(
            () -> call.permissions().allowsIgnoringTenantState(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
                || wouldSee(prefix));
  }

  private boolean wouldSee(String path) {
    Permissions permissions = call.permissions();
    return permissions.allowsIgnoringTenantState(Operation.SECRET_LIST, path, state)
        || permissions.allowsIgnoringTenantState(Operation.SECRET_METADATA, path, state);
  }

  /** Whether the caller may know of a secret at {@code path}; throws as {@link #forPrefix} does. */
  boolean authorizeName(String path) throws Exception {
    if (tenant == null) {
      return isVisible(call, path, state);
    }
    boolean seen = wouldSee(path);
    if (seen) {
      call.requireTenantAccess(tenant);
    }
    return seen;
  }

  /**
   * Notes that the response includes {@code path}; the access record names the rule that allowed the first such path.
   */
  void recordDisclosure(String path) {
    if (call.audit().allowedBy().isEmpty()) {
      Permissions permissions = call.permissions();
      permissions.allowingRule(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
          .ifPresentOrElse(rule -> call.audit().setAllowedBy(rule, ""),
              () -> permissions.allowingRule(Operation.SECRET_LIST, path, state)
                  .or(() -> permissions.allowingRule(Operation.SECRET_METADATA, path, state))
                  .ifPresent(rule -> call.audit().setAllowedBy(rule, TenantPath.parse(path).tenant())));
    }
  }

  /**
   * Whether {@code prefix} is a folder of one tenant in which the caller may know of every possible secret. Stored secrets
   * are not consulted, so the result does not reveal whether a hidden one exists.
   */
  static boolean coversFolder(Call call, String prefix, EventStore store, LogState state) {
    String example = prefix + "-";
    TenantPath parsed = TenantPath.find(example).orElse(null);
    if (parsed == null || !prefix.endsWith("/")
        || call.principal().scope().filter(scope -> !prefix.startsWith(scope.pathPrefix())).isPresent()) {
      return false;
    }
    TenantPath folder = new TenantPath(parsed.tenant(), parsed.path().substring(0, parsed.path().length() - 1));
    Authorizer.PolicyLookup covering = (caller, _, permission) -> store.policies().findPolicyCoveringFolder(caller,
        folder, permission);
    Permissions permissions = call.permissions();
    return permissions.allows(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
        || (isVisible(call, example, state)
            && (permissions.allowsWith(covering, Operation.SECRET_METADATA, example, state)
                || permissions.allowsWith(covering, Operation.SECRET_LIST, example, state)));
  }

  /** Whether the caller may know of a secret at {@code path} now. */
  static boolean isVisible(Call call, String path, LogState state) {
    return call.permissions().allows(Operation.SECRET_LIST, path, state)
        || call.permissions().allows(Operation.SECRET_METADATA, path, state);
  }
}
