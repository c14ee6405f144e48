package io.spike.store.projection;

import io.spike.store.crypto.HoldersKey;
import io.spike.store.crypto.SecretBytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that tenants hold themselves and have supplied to this node, kept in memory while it is unsealed. They
 * survive a rebuild of the other in-memory state because they are not in the log. Thread-safe; closing wipes them, and
 * more can be added afterwards.
 */
public final class HoldersKeys implements AutoCloseable {

  private final Map<Integer, Held> byTenant = new ConcurrentHashMap<>();
  /** Keys staged for entries that are not applied yet. */
  private final Map<Integer, HoldersKey> staged = new ConcurrentHashMap<>();

  /** @param since sequence of the entry that wrapped the tenant's keys with it */
  private record Held(long since, HoldersKey key) {}

  /** Takes ownership of a tenant's key, replacing an older one. */
  public void put(int tenant, long since, HoldersKey key) {
    Held old = byTenant.put(tenant, new Held(since, key));
    if (old != null) {
      old.key.close();
    }
  }

  /** The key that has wrapped a tenant's keys since that entry; still owned by this object. */
  public Optional<HoldersKey> find(int tenant, long since) {
    return Optional.ofNullable(byTenant.get(tenant)).filter(held -> held.since == since).map(Held::key);
  }

  /**
   * Takes ownership of a key ahead of the entry that wraps the tenant's keys with it, so that this node never lacks it.
   */
  public synchronized void stage(int tenant, HoldersKey key) {
    unstage(tenant);
    staged.put(tenant, key);
  }

  /** Wipes the key staged by {@link #stage}; a key that is already in use is kept. */
  public synchronized void unstage(int tenant) {
    HoldersKey old = staged.remove(tenant);
    if (old != null) {
      old.close();
    }
  }

  /** A copy of the staged key for a tenant; the caller closes it. */
  public synchronized Optional<SecretBytes> staged(int tenant) {
    return Optional.ofNullable(staged.get(tenant)).map(key -> key.key().duplicate());
  }

  /**
   * Handles the entry that switches a tenant to a tenant-held key: adopts the staged key if it matches {@code
   * keyCheck}.
   */
  synchronized void moved(int tenant, long since, byte[] clusterId, byte[] keyCheck) {
    forget(tenant);
    staged(tenant).ifPresent(key -> {
      if (HoldersKey.matches(key, clusterId, keyCheck)) {
        put(tenant, since, new HoldersKey(key, clusterId));
      } else {
        key.close();
      }
    });
  }

  /** Wipes the key of a tenant. */
  public void forget(int tenant) {
    Held old = byTenant.remove(tenant);
    if (old != null) {
      old.key.close();
    }
  }

  @Override
  public void close() {
    byTenant.keySet().forEach(this::forget);
    staged.keySet().forEach(this::unstage);
  }
}
