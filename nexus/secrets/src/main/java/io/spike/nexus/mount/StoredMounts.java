package io.spike.nexus.mount;

import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.tenant.Tenant;
import java.util.Optional;

/** A tenant's mount aliases (Vault mount paths that map to folders) in this node's store. */
record StoredMounts(StoredRecord<MountTable> stored) {

  /** Needs the tenant's keys. */
  static StoredMounts of(EventStore store, int tenant) {
    return new StoredMounts(store.metadata().read(tenant, RecordKind.MOUNTS, ""));
  }

  MountTable table() {
    return stored.value().orElse(MountTable.EMPTY);
  }

  static boolean isTenant(EventStore store, String name) {
    return store.tenants().number(name).map(store.state().tenants()::get)
        .filter(tenant -> tenant.state() != Tenant.State.ERASED).isPresent();
  }

  static Tenant.State tenantState(EventStore store, int tenant) {
    return Optional.ofNullable(store.state().tenants().get(tenant)).map(Tenant::state).orElse(Tenant.State.ACTIVE);
  }
}
