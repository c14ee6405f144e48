package io.spike.nexus.mount;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.identity.Role;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.MountTable;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves mount aliases for authenticated callers. Every method with a deadline first catches this node up, so that it uses all
 * acknowledged changes. Resolving grants nothing: the request is then authorized on the real path. An alias is an
 * additional Vault mount path that serves a folder of secrets, or transit. Thread-safe.
 */
public final class MountResolver {

  private final EventStore store;
  private final LogReader reader;
  private final MountTableCache tables;

  public MountResolver(EventStore store, LogReader reader) {
    this.store = store;
    this.reader = reader;
    this.tables = new MountTableCache(store);
  }

  /**
   * A path below an alias.
   *
   * @param remainingPath what follows the mount path
   */
  public record ResolvedAlias(String tenant, Mount mount, String remainingPath) {
    public static Optional<ResolvedAlias> find(MountTable table, String tenant, String path) {
      return table.find(path)
          .map(alias -> new ResolvedAlias(tenant, alias,
              path.substring(Math.min(alias.path().length(), path.length()))));
    }
  }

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

  /** Like {@link #aliasTable}, but denies callers without access, in every state of the tenant. */
  public MountTable requireAliasTable(Call call, String tenant) throws Exception {
    MountTable table = aliasTable(call.principal(), tenant, call.deadline());
    if (isSealed(tenant) || !(mayKnowState(call.principal(), tenant)
        || call.permissions().allowsIgnoringTenantState(Operation.SECRET_LIST, ReservedPaths.SECRETS, store.state()))) {
      throw call.permissions().denial("the tenant's mount aliases are not visible");
    }
    return table;
  }

  /** Whether responses to the caller may depend on the tenant's state. */
  public boolean mayKnowState(Principal caller, String tenant) {
    return tenant.isEmpty() || caller.tenant().equals(tenant) || caller.restrictedTenant().equals(tenant)
        || hasAccess(caller, tenant, "");
  }

  /** Whether a tenant has this name in this node's state. */
  public boolean isTenant(String name) {
    return StoredMounts.isTenant(store, name);
  }

  public void catchUp(Instant deadline) throws Exception {
    reader.catchUp(deadline);
  }

  /**
   * Whether, in this node's state, an alias takes a path that would otherwise be built in, such as {@code secret/db} or
   * {@code kv/auth/db}. Among aliases for KV version 2, only that of {@code secret/} does.
   * False while the tenant's aliases cannot be read.
   */
  public boolean overridesBuiltIn(String tenant, String path) {
    try {
      return store.tenants().number(tenant).filter(store.keys()::isTenantLoaded)
          .flatMap(number -> tables.get(number).find(path))
          .filter(alias -> alias.type() != MountType.KV2 || alias.path().equals(MountRules.DEFAULT_MOUNT)).isPresent();
    } catch (SealedException _) {
      return false;
    }
  }

  /** The sequence of this node's newest entry. Aliases stay the same as long as it does. */
  public long stateSequence() {
    return store.state().sequence();
  }

  private boolean isSealed(String tenant) {
    return store.tenants().number(tenant)
        .filter(number -> StoredMounts.tenantState(store, number) == Tenant.State.SEALED)
        .isPresent();
  }

  private Optional<ResolvedAlias> find(Principal caller, String tenant, String path) throws TenantClosedException {
    return ResolvedAlias.find(aliasTable(caller, tenant), tenant, path);
  }

  private MountTable aliasTable(Principal caller, String tenant) throws TenantClosedException {
    Optional<Integer> number = store.tenants().number(tenant);
    if (number.isEmpty()) {
      return MountTable.EMPTY;
    }
    try {
      TenantClosedException.requireKeys(StoredMounts.tenantState(store, number.get()));
    } catch (TenantClosedException e) {
      if (mayKnowState(caller, tenant)) {
        throw e;
      }
      // Others are denied without learning the tenant's state.
      return MountTable.EMPTY;
    }
    return tables.get(number.get());
  }

  /** Whether the caller may have access to some secret in the folder. */
  public boolean hasAccess(Principal caller, String tenant, String folder) {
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
