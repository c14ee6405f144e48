package io.spike.nexus.mount;

import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.policy.Permission;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves mount aliases for authenticated callers. Every method first catches this node up, so that it uses all
 * acknowledged changes. Resolving grants nothing: the request is then authorized on the real path. An alias is an
 * additional Vault mount path that maps to a folder of secrets. Thread-safe.
 */
public final class MountResolver {

  private final EventStore store;
  private final LogReader reader;

  public MountResolver(EventStore store, LogReader reader) {
    this.store = store;
    this.reader = reader;
  }

  /**
   * A path below an alias.
   *
   * @param folder the alias's folder within {@code tenant}
   * @param remainingPath what follows the mount path
   */
  public record ResolvedAlias(String tenant, String folder, String remainingPath) {}

  /**
   * Finds the alias for a request's path, as sent. Without a namespace, an alias of the default tenant takes precedence
   * over a tenant's name in the first segment, so that no other tenant can capture its requests.
   *
   * @param namespace the tenant in the request's header; empty for none
   */
  public Optional<ResolvedAlias> resolve(Principal caller, String namespace, String path, Instant deadline)
      throws Exception {
    reader.catchUp(deadline);
    Optional<ResolvedAlias> found = find(caller, namespace.isEmpty() ? caller.restrictedTenant() : namespace, path);
    int slash = path.indexOf('/');
    return found.isEmpty() && namespace.isEmpty() && slash > 0
        ? find(caller, path.substring(0, slash), path.substring(slash + 1))
        : found;
  }

  public MountTable aliasTable(Principal caller, String tenant, Instant deadline) throws Exception {
    reader.catchUp(deadline);
    return aliasTable(caller, tenant);
  }

  /** The mount paths under which the caller may have access to something. */
  public List<String> visibleMounts(Principal caller, String tenant, Instant deadline) throws Exception {
    return aliasTable(caller, tenant, deadline).folders().entrySet().stream()
        .filter(alias -> hasAccess(caller, tenant, alias.getValue())).map(Map.Entry::getKey).toList();
  }

  private Optional<ResolvedAlias> find(Principal caller, String tenant, String path) throws TenantClosedException {
    return aliasTable(caller, tenant).find(path)
        .map(alias -> new ResolvedAlias(tenant, alias.getValue(), path.substring(alias.getKey().length())));
  }

  private MountTable aliasTable(Principal caller, String tenant) throws TenantClosedException {
    Optional<Integer> number = store.tenants().number(tenant);
    if (number.isEmpty()) {
      return MountTable.EMPTY;
    }
    try {
      TenantClosedException.requireKeys(StoredMounts.tenantState(store, number.get()));
    } catch (TenantClosedException e) {
      if (caller.tenant().equals(tenant) || caller.restrictedTenant().equals(tenant) || hasAccess(caller, tenant, "")) {
        throw e;
      }
      // Others are denied without learning the tenant's state.
      return MountTable.EMPTY;
    }
    return StoredMounts.of(store, number.get()).table();
  }

  private boolean hasAccess(Principal caller, String tenant, String folder) {
    if (!caller.restrictedTenant().isEmpty() && !caller.restrictedTenant().equals(tenant)) {
      return false;
    }
    String prefix = new TenantPath(tenant, folder).fullPath();
    if (caller.isAuthorizedByPolicies()) {
      return Stream.of(Permission.METADATA, Permission.PUT, Permission.LIST, Permission.GET, Permission.DELETE,
          Permission.UNDELETE)
          .anyMatch(permission -> caller.grantees().stream()
              .anyMatch(grantee -> store.policies().allowsAnyPathUnder(grantee, prefix, permission)));
    }
    return caller.scope()
        .map(scope -> !tenant.isEmpty()
            && (prefix.startsWith(scope.pathPrefix()) || scope.pathPrefix().startsWith(prefix)))
        .orElse(caller.has(Role.SUPERUSER) || caller.has(Role.AUDITOR));
  }
}
