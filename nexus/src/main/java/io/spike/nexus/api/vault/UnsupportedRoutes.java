package io.spike.nexus.api.vault;

import io.spike.identity.Role;
import io.spike.nexus.access.Operation;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;

/** Vault features that SPIKE does not support. Each is rejected with a message that names the alternative. */
enum UnsupportedRoutes {

  WRAPPING("sys/wrapping", "response wrapping is not supported"), NAMESPACES("sys/namespaces",
      "namespaces are SPIKE tenants: list, create and remove them with 'spike tenant'"), ACL("sys/policies",
          "Vault ACL policies are not supported: use 'spike policy'"), LEGACY_ACL("sys/policy",
              "Vault ACL policies are not supported: use 'spike policy'"), AUDIT("sys/audit",
                  "audit devices are not supported: SPIKE has a built-in audit log, see 'spike audit'"), LEASES(
                      "sys/leases",
                      "secrets have no leases"), METHODS("sys/auth",
                          "only certificate and JWT-SVID authentication are supported; other auth methods cannot be enabled"), TOKENS(
                              "auth/token",
                              "only create, lookup, renew and revoke are supported, each with the token itself"), LOGINS(
                                  "auth",
                                  "log in with a certificate at auth/cert/login or with a JWT-SVID at auth/jwt/login"), SYSTEM(
                                      "sys", "manage the cluster with the 'spike' command"), ENGINES("",
                                          "the only secrets engine is KV version 2 at secret/");

  private final String root;
  private final String message;

  UnsupportedRoutes(String root, String message) {
    this.root = root;
    this.message = message;
  }

  /** The fallback route for an unmatched path. */
  static Route<?> route(String path) {
    UnsupportedRoutes family = List.of(values()).stream().filter(each -> each.has(path)).findFirst().orElse(ENGINES);
    return VaultRequest.anybody(Operation.OFFER_READ,
        (call, _) -> family.refused(path, call.principal().has(Role.SUPERUSER)));
  }

  private boolean has(String path) {
    return path.equals(root) || path.startsWith(root + "/");
  }

  /** As in Vault, only a superuser can tell from the status that the path does not exist. */
  private HttpResponse refused(String path, boolean isSuperuser) {
    if (this == WRAPPING || this == NAMESPACES) {
      // Clients hide the message of a 404: they look for a secret instead, or report that there are no namespaces.
      return VaultFailures.told(400, "api_bad_request", message);
    }
    return isSuperuser
        ? VaultFailures.errors(404, "no handler for route \"" + path + "\". route entry not found. " + message)
            .because("api_not_found", message)
        : VaultFailures.errors(403, VaultFailures.several("permission denied", message))
            .because("access_unauthorized", message);
  }
}
