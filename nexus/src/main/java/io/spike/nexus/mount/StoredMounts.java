package io.spike.nexus.mount;

import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.tenant.Tenant;
import java.util.Optional;

/**
 * A tenant's mount aliases (Vault mount paths that map to folders) in this node's store.
 *
 * @param sequence the entry that holds them; 0 if the tenant never had any
 */
record StoredMounts(long sequence, MountTable table) {

  /** Needs the tenant's keys. */
  static StoredMounts of(EventStore store, int tenant) {
    return store.metadata().find(tenant, MountTable.RECORD_NAME)
        .map(stored -> new StoredMounts(stored.sequence(), MountTable.decode(stored.content())))
        .orElse(new StoredMounts(0, MountTable.EMPTY));
  }

  static Tenant.State tenantState(EventStore store, int tenant) {
    return Optional.ofNullable(store.state().tenants().get(tenant)).map(Tenant::state).orElse(Tenant.State.ACTIVE);
  }
}
