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
public final class Overflows {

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
  private static final Lane OF_ANY_CALLER = new Lane(Lane.OVERFLOW, 0);

  private Overflows() {}

  /** The secondary indexes that list an overflow record. */
  static List<Lane> lanes(AccessRecord overflow, Names names) {
    if (overflow.policy().equals(ANY_CALLER)) {
      return List.of(OF_ANY_CALLER);
    }
    String tenant = TenantPath.tenantOfPrefix(overflow.path());
    String own = !tenant.isEmpty() ? tenant : overflow.policy().equals(OUTSIDE_TENANTS) ? OUTSIDE : UNKNOWN;
    List<Lane> lanes = new ArrayList<>();
    for (String scope : List.of(own, ALL)) {
      lanes.add(lane(scope, "", names));
      lanes.add(lane(scope, overflow.actor(), names));
      if (!overflow.presenter().isEmpty()) {
        lanes.add(lane(scope, overflow.presenter(), names));
      }
    }
    return lanes;
  }

  /** The secondary indexes whose records may count denials for a filter's tenant, paths and actor. */
  static List<Lane> lanes(AuditFilter filter, TenantNames tenants, Names names) {
    String scope = scope(filter, tenants);
    Lane own = lane(scope, filter.actor(), names);
    return scope.equals(ALL)
        ? List.of(own, OF_ANY_CALLER)
        : List.of(own, lane(UNKNOWN, filter.actor(), names), OF_ANY_CALLER);
  }

  private static String scope(AuditFilter filter, TenantNames tenants) {
    Integer confined = filter.tenant();
    String start = filter.path().isEmpty() ? filter.prefix() : filter.path();
    String tenant = confined == null ? "" : tenants.name(confined).orElse("");
    String named = tenant.isEmpty() ? TenantPath.tenantOfPrefix(start) : tenant;
    if (!named.isEmpty()) {
      return named;
    }
    return filter.path().isEmpty() && (TENANTS.startsWith(start) || start.startsWith(TENANTS)) ? ALL : OUTSIDE;
  }

  /** @param actor empty for all */
  private static Lane lane(String scope, String actor, Names names) {
    return new Lane(Lane.OVERFLOW, names.of(Lane.OVERFLOW, scope + ' ' + actor));
  }
}
