package io.spike.store.projection;

import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The decrypted in-memory state of an unsealed node: keys, tenant names, policies and secret paths. It is updated from
 * the log before readers see an entry, and closing wipes all of it. Secret paths, and tenants other than the system
 * tenant, are loaded on first use, which throws {@link SealedException} if it fails.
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
  private final IdBlockProjection idBlocks;
  /** In dependency order. */
  private final List<Projection> projections;
  private final TenantAvailability availability;

  /** Takes ownership of {@code roots} but not of {@code tenantHeldKeys}; starts empty. */
  public UnsealedState(LogStore log, RootKeys roots, TenantHeldKeys tenantHeldKeys) {
    this.log = log;
    keys = new KeyRing(log, roots, tenantHeldKeys, skippedEntries);
    decryptor = new EntryDecryptor(keys);
    availability = new TenantAvailability(log, keys);
    tenants = new TenantNames(log, keys, decryptor, availability, skippedEntries);
    policies = new TenantPolicies(log, keys, decryptor, tenants, availability, skippedEntries);
    scopes = new TenantScopes(log, keys, decryptor, availability, skippedEntries);
    secrets = new SecretPathProjection(log, keys, decryptor, tenants, availability, skippedEntries);
    metadata = new MetadataUsage(log, keys, decryptor, skippedEntries);
    idBlocks = new IdBlockProjection(log, keys, decryptor, skippedEntries);
    projections = List.of(keys, idBlocks, scopes, tenants, policies, secrets, metadata);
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

  public IdBlockProjection idBlocks() {
    return idBlocks;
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
    Set<Integer> changing = tenantsWithChangingKeys(entries);
    changing.forEach(availability::beginTransition);
    projections.forEach(each -> each.apply(entries));
    changing.forEach(this::endTransition);
  }

  /** The tenants that these entries seal, unseal or erase. */
  private Set<Integer> tenantsWithChangingKeys(List<? extends StoredEntry> entries) {
    Set<Integer> changing = new HashSet<>();
    for (StoredEntry each : entries) {
      switch (each.entry().event()) {
        case TenantEvent.TenantErased e -> changing.add(e.tenant());
        case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED)
            && (e.changes().isEnabled(TenantSetting.SEALED) || keys.isUnavailable(e.tenant())) ->
          changing.add(e.tenant());
        default -> {
        }
      }
    }
    return changing;
  }

  private void endTransition(int tenant) {
    scopes.resetTenant(tenant);
    policies.resetTenant(tenant);
    secrets.resetTenant(tenant);
    availability.endTransition(tenant);
  }

  /**
   * Makes a tenant that is unsealed in the log available, now that its keys can be unwrapped. Call with apply paused.
   */
  public void reloadTenant(int tenant) {
    if (isUnavailable(tenant)) {
      availability.beginTransition(tenant);
      keys.reloadTenant(tenant);
      endTransition(tenant);
    }
  }

  /** Loads every available tenant now, so that {@link #skippedEntries()} counts all that does not decrypt. */
  public void loadAll() {
    for (int tenant : log.state().tenants().keySet()) {
      keys.of(tenant);
      policies.of(tenant);
      scopes.load(tenant);
    }
    secrets.load("");
  }

  /** Whether this node cannot decrypt a tenant's data, regardless of the tenant's state in the log. */
  public boolean isUnavailable(int tenant) {
    return availability.isUnavailable(tenant);
  }

  /**
   * Runs {@code read} for a tenant. A tenant that is sealed in the log appears empty.
   *
   * @throws SealedException if the tenant is unsealed in the log but unavailable on this node, so that its contents are
   *     unknown, or if it was sealed or unsealed during the read
   */
  public <T> T readTenant(int tenant, Supplier<T> read) {
    return availability.read(tenant, read);
  }

  @Override
  public void close() {
    keys.close();
    secrets.clear();
    metadata.clear();
  }
}
