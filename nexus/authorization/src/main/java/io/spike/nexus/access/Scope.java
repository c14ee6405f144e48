package io.spike.nexus.access;

import io.spike.store.tenant.TenantPath;
import java.util.Optional;

/**
 * The path prefix to which a tenant administrator (a "pilot") or a tenant auditor is limited, matched by whole
 * segments. A scope within a tenant never allows more than the tenant's scope.
 *
 * @param path such as {@code tenants/acme} or {@code tenants/acme/team-a}; empty, covering nothing, if the ID names no
 *     tenant or an unknown role
 * @param auditor whether the scope is for auditing rather than administration
 */
public record Scope(String path, boolean auditor) {

  private static final String TENANT_PATH_PREFIX = "tenants/";
  private static final Scope EMPTY = new Scope("", true);
  private static final String AUDITOR_SUFFIX = "role/auditor";
  private static final String PILOT_SUFFIX = "role/pilot";
  private static final String ROLE_SEGMENT = "/role/";

  /** Parses {@code idPathSuffix}, the part of an ID's path after {@link io.spike.identity.Roles#SCOPES}. */
  static Scope of(String idPathSuffix) {
    int role = (idPathSuffix + "/").indexOf(ROLE_SEGMENT);
    if (idPathSuffix.isEmpty()) {
      return EMPTY;
    }
    if (role < 0) {
      return new Scope(TENANT_PATH_PREFIX + idPathSuffix, false);
    }
    if ((idPathSuffix + "/").startsWith(PILOT_SUFFIX + "/", role + 1)) {
      return new Scope(TENANT_PATH_PREFIX + idPathSuffix.substring(0, role), false);
    }
    return (idPathSuffix + "/").startsWith(AUDITOR_SUFFIX + "/", role + 1)
        ? new Scope(TENANT_PATH_PREFIX + idPathSuffix.substring(0, role), true)
        : EMPTY;
  }

  /** The scope that allowed a request, from the rule in its audit record; empty for a role or a policy. */
  public static Optional<Scope> ofAuditRule(String rule) {
    String prefix = "scope " + TENANT_PATH_PREFIX;
    return rule.startsWith(prefix) ? Optional.of(of(rule.substring(prefix.length()))) : Optional.empty();
  }

  /** Whether a scoped ID spells out the pilot role, after which further segments name a person and not a folder. */
  public static boolean isNamedPilot(String idPath) {
    return (idPath + "/").contains("/" + PILOT_SUFFIX + "/");
  }

  /** The name of the scope's tenant, which may be invalid; empty for an empty scope. */
  public String tenant() {
    if (path.isEmpty()) {
      return "";
    }
    int end = path.indexOf('/', TENANT_PATH_PREFIX.length());
    return path.substring(TENANT_PATH_PREFIX.length(), end < 0 ? path.length() : end);
  }

  /** The path prefix of its secrets. */
  public String pathPrefix() {
    return path + "/";
  }

  /** The prefix relative to the tenant; empty for a whole tenant. */
  public String prefixInTenant() {
    return isNested() ? pathPrefix().substring(TENANT_PATH_PREFIX.length() + tenant().length() + 1) : "";
  }

  /** Whether it is smaller than a tenant. */
  public boolean isNested() {
    return path.length() > TENANT_PATH_PREFIX.length() + tenant().length();
  }

  /** Whether its tenant name is valid. */
  boolean hasValidTenant() {
    return TenantPath.NAME.matcher(tenant()).matches();
  }

  /** Whether it contains {@code secret}, a path as sent. */
  public boolean covers(String secret) {
    return hasValidTenant() && secret.startsWith(pathPrefix())
        && secret.length() > TENANT_PATH_PREFIX.length() + tenant().length() + 1;
  }

  /** The form used in the audit trail. */
  @Override
  public String toString() {
    return path.isEmpty() ? "scope of nothing" : "scope " + path + (auditor ? "/" + AUDITOR_SUFFIX : "");
  }
}
