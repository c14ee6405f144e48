package io.spike.nexus.secret;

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
 * Which names a list may tell its caller, each judged by itself. A list below one tenant is asked of that tenant, as a read is: it must
 * serve, and its limit of requests counts. Who would see nothing there is not told of its state, and uses up nothing of its limit. For
 * one read.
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
   * Those that begin with {@code prefix}.
   *
   * @throws io.spike.nexus.access.TenantClosedException where they are a tenant's that does not serve, and the caller may know
   * @throws io.spike.nexus.call.Failure where that tenant's limit of requests is reached
   */
  static VisibleNames below(String prefix, Call call, EventStore store, LogState state) throws Exception {
    // One more character makes a path in the tenant of a prefix that has nothing behind the name.
    @Nullable
    Tenant tenant = TenantPath.find(prefix + "-").map(TenantPath::tenant).filter(name -> !name.isEmpty())
        .flatMap(store::tenant).map(state.tenants()::get).orElse(null);
    VisibleNames names = new VisibleNames(call, state, tenant);
    if (tenant != null && names.isOpen(prefix)) {
      call.asks(tenant);
    }
    return names;
  }

  /** Whether the caller may see what is below {@code prefix}, if the tenant serves. A sealed one has no names to judge. */
  private boolean isOpen(String prefix) {
    return call.principal().scope().map(scope -> prefix.startsWith(scope.root()))
        .orElseGet(() -> call.rights().wouldAllow(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
            || wouldSee(prefix));
  }

  private boolean wouldSee(String path) {
    Permissions rights = call.rights();
    return rights.wouldAllow(Operation.SECRET_LIST, path, state)
        || rights.wouldAllow(Operation.SECRET_METADATA, path, state);
  }

  /** Whether the caller may know of a secret at {@code path}; throws as {@link #below} does. */
  boolean has(String path) throws Exception {
    if (tenant == null) {
      return isVisible(call, path, state);
    }
    boolean seen = wouldSee(path);
    if (seen) {
      call.asks(tenant);
    }
    return seen;
  }

  /** The caller is told of the secret at {@code path}: the record of the answer names what lets him know of the first one. */
  void tells(String path) {
    if (call.givenBy().isEmpty()) {
      Permissions rights = call.rights();
      rights.allowing(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
          .ifPresentOrElse(rule -> call.isGivenBy(rule, ""),
              () -> rights.allowing(Operation.SECRET_LIST, path, state)
                  .or(() -> rights.allowing(Operation.SECRET_METADATA, path, state))
                  .ifPresent(rule -> call.isGivenBy(rule, TenantPath.parse(path).tenant())));
    }
  }

  /** Whether the caller may know of a secret at {@code path} now. */
  static boolean isVisible(Call call, String path, LogState state) {
    return call.rights().allow(Operation.SECRET_LIST, path, state)
        || call.rights().allow(Operation.SECRET_METADATA, path, state);
  }
}
