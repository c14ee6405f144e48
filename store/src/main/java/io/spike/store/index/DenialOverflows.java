package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.projection.TenantNames;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;

/**
 * Indexes overflow records, which only count denied requests when there are too many to record individually. They are
 * indexed by the tenants and callers that they may count, so that a query does not read those of others. The reasons
 * below are stored in the log and distinguish the kinds of record: do not reword them.
 */
public final class DenialOverflows {

  /** Reason of a record that counts one caller's denials in the tenant that its path names. */
  public static final String IN_TENANT = "too many different denials: operations and paths are not recorded";
  /** Reason of a record that counts one caller's denials outside of all tenants. */
  public static final String OUTSIDE_TENANTS = "too many different denials outside of tenants: operations and paths are not recorded";
  /** Reason of a record that counts one caller's denials in any tenant. */
  public static final String ANY_TENANT = "too many different denials: operations, paths and tenants are not recorded";
  /** Reason of a record that counts denials of any caller in any tenant. */
  public static final String ANY_CALLER = "more than 1000 callers were denied at a time: callers, operations and paths are not recorded";

  private static final String TENANTS = "tenants/";
  // Scopes other than tenant names; no tenant name can collide with these.
  private static final String ALL = "*";
  private static final String UNKNOWN = "?";
  private static final String OUTSIDE = "/";
  private static final SecondaryIndex ANY_CALLER_INDEX = new SecondaryIndex(SecondaryIndex.OVERFLOW, 0);

  private DenialOverflows() {}

  /** The secondary indexes that list an overflow record. */
  static List<SecondaryIndex> secondaryIndexes(AccessRecord overflow, IndexNameBlinder names) {
    if (overflow.policy().equals(ANY_CALLER)) {
      return List.of(ANY_CALLER_INDEX);
    }
    String tenant = TenantPath.tenantOfPrefix(overflow.path());
    String own = !tenant.isEmpty() ? tenant : overflow.policy().equals(OUTSIDE_TENANTS) ? OUTSIDE : UNKNOWN;
    List<SecondaryIndex> indexes = new ArrayList<>();
    for (String scope : List.of(own, ALL)) {
      indexes.add(secondaryIndex(scope, "", names));
      indexes.add(secondaryIndex(scope, overflow.actor(), names));
      if (!overflow.presenter().isEmpty()) {
        indexes.add(secondaryIndex(scope, overflow.presenter(), names));
      }
    }
    return indexes;
  }

  /** The secondary indexes whose records may count denials for a filter's tenant, paths and actor. */
  static List<SecondaryIndex> secondaryIndexes(AuditFilter filter, TenantNames tenants, IndexNameBlinder names) {
    String scope = scope(filter, tenants);
    SecondaryIndex own = secondaryIndex(scope, filter.actor(), names);
    return scope.equals(ALL)
        ? List.of(own, ANY_CALLER_INDEX)
        : List.of(own, secondaryIndex(UNKNOWN, filter.actor(), names), ANY_CALLER_INDEX);
  }

  private static String scope(AuditFilter filter, TenantNames tenants) {
    Integer filterTenant = filter.tenant();
    String start = filter.path().isEmpty() ? filter.prefix() : filter.path();
    String tenant = filterTenant == null ? "" : tenants.name(filterTenant).orElse("");
    String named = tenant.isEmpty() ? TenantPath.tenantOfPrefix(start) : tenant;
    if (!named.isEmpty()) {
      return named;
    }
    return filter.path().isEmpty() && (TENANTS.startsWith(start) || start.startsWith(TENANTS)) ? ALL : OUTSIDE;
  }

  /** @param actor empty for all */
  private static SecondaryIndex secondaryIndex(String scope, String actor, IndexNameBlinder names) {
    return new SecondaryIndex(SecondaryIndex.OVERFLOW, names.blind(SecondaryIndex.OVERFLOW, scope + ' ' + actor));
  }
}
