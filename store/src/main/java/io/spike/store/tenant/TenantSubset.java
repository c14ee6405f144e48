package io.spike.store.tenant;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The tenants that meet a condition, for tasks that poll. They are searched again only after a tenant has changed.
 * Thread-safe.
 */
public final class TenantSubset {

  private record Result(Map<Integer, Tenant> table, List<Tenant> matching) {}

  private final Predicate<Tenant> condition;
  private volatile Result last = new Result(Map.of(), List.of());

  /** @param condition must depend only on its argument */
  public TenantSubset(Predicate<Tenant> condition) {
    this.condition = condition;
  }

  /** The matching tenants, in the order of {@code table}, which must be immutable. */
  @SuppressWarnings("ReferenceEquality") // Comparing the contents would visit every tenant.
  public List<Tenant> of(Map<Integer, Tenant> table) {
    Result result = last;
    if (result.table != table) {
      result = new Result(table, table.values().stream().filter(condition).toList());
      last = result;
    }
    return result.matching;
  }
}
