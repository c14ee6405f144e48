package io.spike.store.projection;

import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.crypto.SecretBytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that tenants hold themselves and have supplied to this node, kept in memory while it is unsealed. They
 * survive a rebuild of the other in-memory state because they are not in the log. Thread-safe; closing wipes them, and
 * more can be added afterwards.
 */
public final class TenantHeldKeys implements AutoCloseable {

  private final Map<Integer, ActiveKey> byTenant = new ConcurrentHashMap<>();
  /** Keys staged for entries that are not applied yet. */
  private final Map<Integer, TenantHeldKey> staged = new ConcurrentHashMap<>();

  /** @param startSequence sequence of the entry that wrapped the tenant's keys with it */
  private record ActiveKey(long startSequence, TenantHeldKey key) {}

  /** Takes ownership of a tenant's key, replacing an older one. */
  public void put(int tenant, long startSequence, TenantHeldKey key) {
    ActiveKey old = byTenant.put(tenant, new ActiveKey(startSequence, key));
    if (old != null) {
      old.key.close();
    }
  }

  /** The key that has wrapped a tenant's keys since that entry; still owned by this object. */
  public Optional<TenantHeldKey> find(int tenant, long startSequence) {
    return Optional.ofNullable(byTenant.get(tenant)).filter(active -> active.startSequence == startSequence)
        .map(ActiveKey::key);
  }

  /**
   * Takes ownership of a key ahead of the entry that wraps the tenant's keys with it, so that this node never lacks it.
   */
  public synchronized void stage(int tenant, TenantHeldKey key) {
    unstage(tenant);
    staged.put(tenant, key);
  }

  /** Wipes the key staged by {@link #stage}; a key that is already in use is kept. */
  public synchronized void unstage(int tenant) {
    TenantHeldKey old = staged.remove(tenant);
    if (old != null) {
      old.close();
    }
  }

  /** A copy of the staged key for a tenant; the caller closes it. */
  public synchronized Optional<SecretBytes> copyStaged(int tenant) {
    return Optional.ofNullable(staged.get(tenant)).map(key -> key.key().duplicate());
  }

  /**
   * Handles the entry that switches a tenant to a tenant-held key: adopts the staged key if it matches {@code
   * keyCheck}.
   */
  synchronized void adoptStaged(int tenant, long startSequence, byte[] clusterId, byte[] keyCheck) {
    wipe(tenant);
    copyStaged(tenant).ifPresent(key -> {
      if (TenantHeldKey.matches(key, clusterId, keyCheck)) {
        put(tenant, startSequence, new TenantHeldKey(key, clusterId));
      } else {
        key.close();
      }
    });
  }

  /** Wipes the key of a tenant. */
  public void wipe(int tenant) {
    ActiveKey old = byTenant.remove(tenant);
    if (old != null) {
      old.key.close();
    }
  }

  @Override
  public void close() {
    byTenant.keySet().forEach(this::wipe);
    staged.keySet().forEach(this::unstage);
  }
}
