package io.spike.nexus.mount;

import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.log.Reader;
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
  private final Reader reader;

  public MountResolver(EventStore store, Reader reader) {
    this.store = store;
    this.reader = reader;
  }

  /**
   * A path below an alias.
   *
   * @param folder the alias's folder within {@code tenant}
   * @param rest what follows the mount path
   */
  public record Resolved(String tenant, String folder, String rest) {}

  /**
   * Finds the alias for a request's path, as sent. Without a namespace, an alias of the default tenant takes precedence
   * over a tenant's name in the first segment, so that no other tenant can capture its requests.
   *
   * @param namespace the tenant in the request's header; empty for none
   */
  public Optional<Resolved> resolve(Principal caller, String namespace, String path, Instant deadline)
      throws Exception {
    reader.confirm(deadline);
    Optional<Resolved> found = find(caller, namespace.isEmpty() ? caller.restriction() : namespace, path);
    int slash = path.indexOf('/');
    return found.isEmpty() && namespace.isEmpty() && slash > 0
        ? find(caller, path.substring(0, slash), path.substring(slash + 1))
        : found;
  }

  public MountTable table(Principal caller, String tenant, Instant deadline) throws Exception {
    reader.confirm(deadline);
    return table(caller, tenant);
  }

  /** The mount paths under which the caller may have access to something. */
  public List<String> visible(Principal caller, String tenant, Instant deadline) throws Exception {
    return table(caller, tenant, deadline).folders().entrySet().stream()
        .filter(alias -> hasAccess(caller, tenant, alias.getValue())).map(Map.Entry::getKey).toList();
  }

  private Optional<Resolved> find(Principal caller, String tenant, String path) throws TenantClosedException {
    return table(caller, tenant).find(path)
        .map(alias -> new Resolved(tenant, alias.getValue(), path.substring(alias.getKey().length())));
  }

  private MountTable table(Principal caller, String tenant) throws TenantClosedException {
    Optional<Integer> number = store.tenants().number(tenant);
    if (number.isEmpty()) {
      return MountTable.EMPTY;
    }
    try {
      TenantClosedException.requireKeys(StoredMounts.state(store, number.get()));
    } catch (TenantClosedException e) {
      if (caller.tenant().equals(tenant) || caller.restriction().equals(tenant) || hasAccess(caller, tenant, "")) {
        throw e;
      }
      // Others are denied without learning the tenant's state.
      return MountTable.EMPTY;
    }
    return StoredMounts.of(store, number.get()).table();
  }

  private boolean hasAccess(Principal caller, String tenant, String folder) {
    if (!caller.restriction().isEmpty() && !caller.restriction().equals(tenant)) {
      return false;
    }
    String prefix = new TenantPath(tenant, folder).full();
    if (caller.isAuthorizedByPolicies()) {
      return Stream.of(Permission.READ, Permission.PUT, Permission.LIST)
          .anyMatch(permission -> store.policies().allowsWithin(caller.toString(), prefix, permission));
    }
    return caller.scope()
        .map(scope -> !tenant.isEmpty() && (prefix.startsWith(scope.root()) || scope.root().startsWith(prefix)))
        .orElse(caller.has(Role.SUPERUSER) || caller.has(Role.AUDITOR));
  }
}
