package io.spike.store.history;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;

/** Gives a tenant's keys to compaction and to the audit index. Services hold an {@link AuditLog}, so it must not. */
public final class AuditKeys {

  private AuditKeys() {}

  /** Throws {@link SealedException} if this node does not have them. */
  public static TenantKeys of(AuditLog log, int tenant) {
    return log.keys(tenant);
  }
}
