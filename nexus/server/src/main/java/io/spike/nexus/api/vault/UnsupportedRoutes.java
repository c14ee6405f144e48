package io.spike.nexus.api.vault;

import io.spike.identity.Role;
import io.spike.nexus.access.Operation;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;

/** Vault features that SPIKE does not support. Each is rejected with a message that names the alternative. */
enum UnsupportedRoutes {

  /** Response wrapping. */
  WRAPPING("sys/wrapping", "response wrapping is not supported"),
  /** Namespace management. */
  NAMESPACES("sys/namespaces", "namespaces are SPIKE tenants: list, create and remove them with 'spike tenant'"),
  /** ACL policies. */
  ACL("sys/policies", "Vault ACL policies are not supported: use 'spike policy'"),
  /** The older path for ACL policies. */
  LEGACY_ACL("sys/policy", "Vault ACL policies are not supported: use 'spike policy'"),
  /** Audit devices. */
  AUDIT("sys/audit", "audit devices are not supported: SPIKE has a built-in audit log, see 'spike audit'"),
  /** Leases. */
  LEASES("sys/leases", "secrets have no leases"),
  /** Enabling auth methods. */
  METHODS("sys/auth",
      "certificate and JWT-SVID login are built in, and 'spike auth issuer' configures Kubernetes, JWT and AppRole login"),
  /** Token roles, and the list of accessors. */
  TOKENS("auth/token", "only create, lookup, renew and revoke are supported, each with the token itself or its"
      + " accessor. Tokens cannot be listed: to end all tokens of an identity, run 'spike auth revoke-tokens'"),
  /** Other auth methods, and the configuration of all. */
  LOGINS("auth", UnsupportedRoutes.LOGIN_HELP),
  /** Cluster management. */
  SYSTEM("sys", "manage the cluster with the 'spike' command"),
  /** Signing, HMACs, key export and the other transit operations. */
  TRANSIT("transit", "this transit operation is not supported: use encrypt/KEY, decrypt/KEY, rewrap/KEY, "
      + "datakey/plaintext/KEY, datakey/wrapped/KEY, random, keys, keys/KEY, or keys/KEY/rotate, /config or /trim"),
  /** Other secrets engines. */
  ENGINES("", "the only secrets engines are transit and KV, at transit/, secret/ and the aliases that "
      + "'spike mount list' shows");

  static final String LOGIN_HELP = "log in with a certificate at auth/cert/login, with a JWT-SVID at auth/jwt/login, or at"
      + " auth/NAME/login with a JWT or secret ID of an issuer that 'spike auth issuer list' shows";

  static final String METHODS_HELP = METHODS.message;

  private final String root;
  private final String message;

  UnsupportedRoutes(String root, String message) {
    this.root = root;
    this.message = message;
  }

  /** The fallback route for an unmatched path. */
  static Route<?> route(String path) {
    UnsupportedRoutes feature = List.of(values()).stream().filter(each -> each.matches(path)).findFirst()
        .orElse(ENGINES);
    return VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ,
        (call, _) -> feature.rejectionResponse(path, call.principal().has(Role.SUPERUSER)));
  }

  private boolean matches(String path) {
    return path.equals(root) || path.startsWith(root + "/")
        || (this == TRANSIT && path.startsWith(TransitApi.MOUNT, path.indexOf('/') + 1));
  }

  /** As in Vault, only a superuser can tell from the status that the path does not exist. */
  private HttpResponse rejectionResponse(String path, boolean isSuperuser) {
    if (this == WRAPPING || this == NAMESPACES || this == TRANSIT) {
      // Clients hide the message of a 404: they look for a secret instead, or report that there are no namespaces.
      return VaultFailures.error(400, "api_bad_request", message);
    }
    return isSuperuser
        ? VaultFailures.errors(404, "no handler for route \"" + path + "\". route entry not found. " + message)
            .withError("api_not_found", message)
        : VaultFailures.errors(403, VaultFailures.multiError("permission denied", message))
            .withError("access_unauthorized", message);
  }
}
