package io.spike.nexus.mount;

import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Saves decrypting and parsing a tenant's mount aliases for every request. Tables are held weakly, so a sealed or erased
 * tenant's names stay on the heap no longer than other garbage. Thread-safe.
 */
final class MountTableCache {

  private final EventStore store;
  private final Map<Integer, WeakReference<StoredMounts>> byTenant = new ConcurrentHashMap<>();

  MountTableCache(EventStore store) {
    this.store = store;
  }

  /** The current table. Needs the tenant's keys, even if it is cached. */
  MountTable get(int tenant) {
    long sequence = store.metadata().sequence(tenant, RecordKind.MOUNTS.name());
    if (sequence == 0) {
      return MountTable.EMPTY;
    }
    WeakReference<StoredMounts> cached = byTenant.get(tenant);
    StoredMounts mounts = cached == null ? null : cached.get();
    if (mounts == null || mounts.stored().sequence() != sequence) {
      mounts = StoredMounts.of(store, tenant);
      byTenant.put(tenant, new WeakReference<>(mounts));
    }
    return mounts.table();
  }
}
