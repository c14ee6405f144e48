package io.spike.nexus.access;

import io.spike.store.tenant.TenantPath;

/**
 * The path prefix to which a tenant administrator (a "pilot") or a tenant auditor is limited, matched by whole
 * segments. A scope within a tenant never allows more than the tenant's scope.
 *
 * @param path such as {@code tenants/acme} or {@code tenants/acme/team-a}; empty, covering nothing, if the ID names no
 *     tenant or an unknown role
 * @param auditor whether the scope is for auditing rather than administration
 */
public record Scope(String path, boolean auditor) {

  private static final String TENANTS = "tenants/";
  private static final Scope NOTHING = new Scope("", true);
  private static final String AUDITOR = "role/auditor";
  private static final String ROLE = "/role/";

  /** Parses {@code idPathSuffix}, the part of an ID's path after {@link io.spike.identity.Roles#SCOPES}. */
  static Scope of(String rest) {
    int role = (rest + "/").indexOf(ROLE);
    if (rest.isEmpty()) {
      return NOTHING;
    }
    if (role < 0) {
      return new Scope(TENANTS + rest, false);
    }
    return (rest + "/").startsWith(AUDITOR + "/", role + 1)
        ? new Scope(TENANTS + rest.substring(0, role), true)
        : NOTHING;
  }

  /** The name of the scope's tenant, which may be invalid; empty for an empty scope. */
  public String tenant() {
    if (path.isEmpty()) {
      return "";
    }
    int end = path.indexOf('/', TENANTS.length());
    return path.substring(TENANTS.length(), end < 0 ? path.length() : end);
  }

  /** The path prefix of its secrets. */
  public String root() {
    return path + "/";
  }

  /** The prefix relative to the tenant; empty for a whole tenant. */
  public String prefixInTenant() {
    return isNested() ? root().substring(TENANTS.length() + tenant().length() + 1) : "";
  }

  /** Whether it is smaller than a tenant. */
  public boolean isNested() {
    return path.length() > TENANTS.length() + tenant().length();
  }

  /** Whether its tenant name is valid. */
  boolean hasValidTenant() {
    return TenantPath.NAME.matcher(tenant()).matches();
  }

  /** Whether it contains {@code secret}, a path as sent. */
  public boolean covers(String secret) {
    return hasValidTenant() && secret.startsWith(root()) && secret.length() > TENANTS.length() + tenant().length() + 1;
  }

  /** The form used in the audit trail. */
  @Override
  public String toString() {
    return path.isEmpty() ? "scope of nothing" : "scope " + path + (auditor ? "/" + AUDITOR : "");
  }
}
