package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogStore;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import java.util.Optional;

/** Reads the names and descriptions of tenants. Thread-safe; throws {@link SealedException} while sealed. */
public final class StoredTenants {

  private final LogStore log;
  private final SealManager sealManager;

  StoredTenants(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** The number of a tenant by name, "" for the system tenant. */
  public Optional<Integer> number(String name) {
    return sealManager.requireUnsealed().tenants().number(name);
  }

  /** The name of a tenant by number, "" for the system tenant; empty for an unknown one. */
  public Optional<String> name(int number) {
    return sealManager.requireUnsealed().tenants().name(number);
  }

  /** A tenant's description; empty if it was removed. */
  public TenantDescription describe(Tenant tenant) {
    long entry = tenant.lifecycle().descriptionSequence();
    Optional<byte[]> stored = entry == 0 ? Optional.empty() : log.payload(entry, PayloadType.VALUE);
    try {
      return stored.isEmpty()
          ? TenantDescription.NONE
          : TenantDescription
              .decode(sealManager.requireUnsealed().decryptor().value(log.requireEntry(entry).header(), stored.get()));
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt the description in entry " + entry + ": " + e.getMessage(), e);
    }
  }
}
