package io.spike.store.index;

import io.spike.store.crypto.TenantKeys;
import java.util.HashMap;
import java.util.Map;

/**
 * Hashes paths, identities and policy names with a secret key, so that the audit index can look them up without storing
 * them. Caches the results; use for one batch or one query.
 */
final class IndexNameBlinder {

  private static final int NO_TENANT = -1;

  private final TenantKeys systemKeys;
  private final Map<Name, Long> cache = new HashMap<>();

  /** @param systemKeys the system tenant's keys, so that all tenants' names share one key space */
  IndexNameBlinder(TenantKeys systemKeys) {
    this.systemKeys = systemKeys;
  }

  /** @param tenant the tenant that owns the policy; {@link #NO_TENANT} for other names */
  private record Name(byte table, int tenant, String text) {}

  long blind(byte table, String name) {
    return cache.computeIfAbsent(new Name(table, NO_TENANT, name), _ -> systemKeys.indexKey(table, name));
  }

  /** The blinded name under which a tenant policy's grants are counted. */
  long blindPolicy(int tenant, String rule) {
    return cache.computeIfAbsent(new Name(Totals.GRANTS_TABLE, tenant, rule),
        _ -> systemKeys.indexKey(Totals.GRANTS_TABLE, Integer.toUnsignedString(tenant) + ' ' + rule));
  }
}
