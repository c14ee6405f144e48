package io.spike.store.index;

import io.spike.store.crypto.TenantKeys;
import java.util.HashMap;
import java.util.Map;

/**
 * Hashes paths, identities and policy names with a secret key, so that the audit index can look them up without storing
 * them. Caches the results; use for one batch or one query.
 */
final class Names {

  private static final int ANY = -1;

  private final TenantKeys system;
  private final Map<Name, Long> known = new HashMap<>();

  /** @param system the system tenant's keys, so that all tenants' names share one key space */
  Names(TenantKeys system) {
    this.system = system;
  }

  /** @param tenant the tenant that owns the policy; {@link #ANY} for other names */
  private record Name(byte table, int tenant, String text) {}

  long of(byte table, String name) {
    return known.computeIfAbsent(new Name(table, ANY, name), _ -> system.indexed(table, name));
  }

  /** The blinded name under which a tenant policy's grants are counted. */
  long granted(int tenant, String rule) {
    return known.computeIfAbsent(new Name(Totals.GRANTED, tenant, rule),
        _ -> system.indexed(Totals.GRANTED, Integer.toUnsignedString(tenant) + ' ' + rule));
  }
}
