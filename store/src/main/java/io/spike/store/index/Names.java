package io.spike.store.index;

import io.spike.store.crypto.TenantKeys;
import java.util.HashMap;
import java.util.Map;

/** Blinds names as the index has them, each once. For one batch or one question. */
final class Names {

  private static final int ANY = -1;

  private final TenantKeys system;
  private final Map<Name, Long> known = new HashMap<>();

  /** @param system keys of the system tenant: names of all tenants lie in one order */
  Names(TenantKeys system) {
    this.system = system;
  }

  /** @param tenant whose rule it is; {@link #ANY} for all else */
  private record Name(byte table, int tenant, String text) {}

  long of(byte table, String name) {
    return known.computeIfAbsent(new Name(table, ANY, name), _ -> system.indexed(table, name));
  }

  /** What a tenant's policy allowed. */
  long granted(int tenant, String rule) {
    return known.computeIfAbsent(new Name(Totals.GRANTED, tenant, rule),
        _ -> system.indexed(Totals.GRANTED, Integer.toUnsignedString(tenant) + ' ' + rule));
  }
}
