package io.spike.store.projection;

import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The decrypted in-memory state of an unsealed node: keys, tenant names, policies and secret paths. It is updated from
 * the log before readers see an entry, and closing wipes all of it.
 *
 * <p>One thread writes; any thread may read.
 */
public final class UnsealedState implements AutoCloseable {

  private final LogStore log;
  private final SkippedEntries skippedEntries = new SkippedEntries();
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantNames tenants;
  private final TenantPolicies policies;
  private final TenantScopes scopes;
  private final SecretPathProjection secrets;
  private final MetadataUsage metadata;
  /** In dependency order. */
  private final List<Projection> projections;
  /** Tenants whose keys may be available before their data is fully loaded. */
  private final Set<Integer> loadingTenants = ConcurrentHashMap.newKeySet();

  /** Takes ownership of {@code roots} but not of {@code tenantHeldKeys}; starts empty. */
  public UnsealedState(LogStore log, RootKeys roots, TenantHeldKeys tenantHeldKeys) {
    this.log = log;
    keys = new KeyRing(log, roots, tenantHeldKeys, skippedEntries);
    decryptor = new EntryDecryptor(keys);
    tenants = new TenantNames(log, decryptor, skippedEntries);
    policies = new TenantPolicies(log, keys, decryptor, tenants, skippedEntries);
    scopes = new TenantScopes(log, keys, decryptor, skippedEntries);
    secrets = new SecretPathProjection(log, keys, decryptor, tenants, skippedEntries);
    metadata = new MetadataUsage(log, keys, decryptor, skippedEntries);
    projections = List.of(keys, scopes, tenants, policies, secrets, metadata);
  }

  public KeyRing keys() {
    return keys;
  }

  public EntryDecryptor decryptor() {
    return decryptor;
  }

  public TenantNames tenants() {
    return tenants;
  }

  public TenantPolicies policies() {
    return policies;
  }

  public TenantScopes scopes() {
    return scopes;
  }

  public SecretPathProjection secrets() {
    return secrets;
  }

  public MetadataUsage metadata() {
    return metadata;
  }

  public SkippedEntries skippedEntries() {
    return skippedEntries;
  }

  /** Sequence of the newest entry that all of them hold. */
  public long position() {
    return keys.position();
  }

  /** Rebuilds all projections as of {@code now}; the log may grow meanwhile. */
  public void rebuild(LogState now) {
    projections.forEach(each -> each.rebuild(now));
  }

  /** Passes the entries after {@link #position()} to all projections. */
  public void apply(List<? extends StoredEntry> entries) {
    projections.forEach(each -> each.apply(entries));
  }

  /** Loads a tenant that is unsealed in the log, now that its keys can be unwrapped. Call with apply paused. */
  public void reloadTenant(int tenant) {
    if (isUnavailable(tenant)) {
      loadingTenants.add(tenant);
      keys.reloadTenant(tenant);
      scopes.reloadTenant(tenant);
      policies.reloadTenant(tenant);
      secrets.reloadTenant(tenant, position());
      loadingTenants.remove(tenant);
    }
  }

  /**
   * Whether this node cannot decrypt a tenant's data or has not fully loaded it, regardless of the tenant's state in
   * the log.
   */
  public boolean isUnavailable(int tenant) {
    // Read in the order in which unsealing a tenant changes them.
    return keys.isUnavailable(tenant) || loadingTenants.contains(tenant);
  }

  /**
   * Runs {@code read} for a tenant. A tenant that is sealed in the log appears empty.
   *
   * @throws SealedException if the tenant is unsealed in the log but unavailable on this node, so that its contents are
   *     unknown
   */
  public <T> T readTenant(int tenant, Supplier<T> read) {
    requireAvailable(tenant);
    T found = read.get();
    requireAvailable(tenant);
    return found;
  }

  private void requireAvailable(int tenant) {
    if (isUnavailable(tenant)) {
      Tenant record = log.state().tenants().get(tenant);
      if (record != null && !record.isSealedOrErased()) {
        throw new SealedException("this node does not have the keys of tenant " + tenant + " yet");
      }
    }
  }

  @Override
  public void close() {
    keys.close();
    secrets.clear();
    metadata.clear();
  }
}
