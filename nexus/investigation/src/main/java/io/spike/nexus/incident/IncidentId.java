package io.spike.nexus.incident;

import org.jspecify.annotations.Nullable;

/**
 * @param tenant the number of the tenant that stores it; an incident of the system tenant covers all tenants
 * @param number from 1, without gaps
 */
record IncidentId(int tenant, String tenantName, long number) {

  /** The only tenant that it covers; null for all. */
  @Nullable
  Integer scope() {
    return tenant == 0 ? null : tenant;
  }

  String key() {
    return Long.toString(number);
  }

  @Override
  public String toString() {
    return tenantName.isEmpty() ? key() : tenantName + "/" + number;
  }
}
