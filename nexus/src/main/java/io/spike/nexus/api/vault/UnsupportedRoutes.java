package io.spike.nexus.api.vault;

import io.spike.identity.Role;
import io.spike.nexus.access.Operation;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;

/** What clients of Vault may ask for and SPIKE has not: each family is refused with a sentence that says what there is instead. */
enum UnsupportedRoutes {

  WRAPPING("sys/wrapping", "response wrapping is not supported"), NAMESPACES("sys/namespaces",
      "a namespace is a tenant of SPIKE: 'spike tenant' lists, creates and removes them"), ACL("sys/policies",
          "SPIKE has policies of its own: see 'spike policy'"), LEGACY_ACL("sys/policy",
              "SPIKE has policies of its own: see 'spike policy'"), AUDIT("sys/audit",
                  "SPIKE keeps the record itself: see 'spike audit'"), LEASES("sys/leases",
                      "secrets have no leases"), METHODS("sys/auth",
                          "logins are by certificate or JWT-SVID, and no other method can be enabled"), TOKENS(
                              "auth/token",
                              "a token can be created, looked up, renewed and revoked, each by its text"), LOGINS(
                                  "auth",
                                  "logins are by certificate or JWT-SVID, at auth/cert/login and auth/jwt/login"), SYSTEM(
                                      "sys", "clusters are run with the 'spike' command"), ENGINES("",
                                          "SPIKE has one engine, KV version 2 at secret/");

  private final String root;
  private final String sentence;

  UnsupportedRoutes(String root, String sentence) {
    this.root = root;
    this.sentence = sentence;
  }

  /** The route of a path that no other has. */
  static Route<?> route(String path) {
    UnsupportedRoutes family = List.of(values()).stream().filter(each -> each.has(path)).findFirst().orElse(ENGINES);
    return VaultRequest.anybody(Operation.OFFER_READ,
        (call, _) -> family.refused(path, call.principal().has(Role.SUPERUSER)));
  }

  private boolean has(String path) {
    return path.equals(root) || path.startsWith(root + "/");
  }

  /** As in Vault, only who may do everything learns from the status that there is no such thing. */
  private HttpResponse refused(String path, boolean isSuperuser) {
    if (this == WRAPPING || this == NAMESPACES) {
      // At 404 the clients hide the sentence: they look for a secret instead, or say that there are no namespaces.
      return VaultFailures.told(400, "api_bad_request", sentence);
    }
    return isSuperuser
        ? VaultFailures.errors(404, "no handler for route \"" + path + "\". route entry not found. " + sentence)
            .because("api_not_found", sentence)
        : VaultFailures.errors(403, VaultFailures.several("permission denied", sentence))
            .because("access_unauthorized", sentence);
  }
}
