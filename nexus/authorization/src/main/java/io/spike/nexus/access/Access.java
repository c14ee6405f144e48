package io.spike.nexus.access;

import io.spike.store.tenant.TenantPath;

/**
 * An access attempt: the unit of authorization and auditing.
 *
 * @param resource a SPIKE path as sent and not yet validated, or the route if there is no path
 */
public record Access(Principal principal, Operation operation, String resource) {

  /**
   * The name of the tenant concerned: that of the secret or listed names, or else the caller's own. Empty for the
   * system tenant. The tenant may not exist.
   */
  public String tenant() {
    if (operation.targetsOnePath()) {
      return TenantPath.find(resource).map(TenantPath::tenant).orElse("");
    }
    return operation == Operation.SECRET_LIST
        ? TenantPath.find(resource).map(TenantPath::tenant).filter(name -> !name.isEmpty()).orElse(principal.tenant())
        : principal.tenant();
  }

  /** Omits the resource, which must not reach the operational log. */
  @Override
  public String toString() {
    return "Access[" + principal + ", " + operation.auditName() + "]";
  }
}
