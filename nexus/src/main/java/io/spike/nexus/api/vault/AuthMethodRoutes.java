package io.spike.nexus.api.vault;

import io.spike.nexus.access.Operation;
import io.spike.nexus.http.Route;
import io.spike.nexus.issuer.Issuers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code sys/auth}: the built-in auth methods, and the trusted issuers that the caller may see. */
final class AuthMethodRoutes {

  private static final List<String> BUILT_IN = List.of("cert", "jwt", "token");

  private AuthMethodRoutes() {}

  static Map<String, Map<String, Route<?>>> of(Issuers issuers) {
    return Map.of("sys/auth",
        Map.of("GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, (call, request) -> {
          SortedMap<String, String> descriptions = new TreeMap<>();
          BUILT_IN.forEach(name -> descriptions.put(name, ""));
          Map<String, String> types = new HashMap<>();
          issuers.visibleIssuers(call, request.namespace()).forEach((name, issuer) -> {
            descriptions.put(name, "SPIKE trusted issuer");
            types.put(name, issuer.isAppRole() ? issuer.type() : "jwt");
          });
          return VaultEnvelope.dataAndTopLevel(call, request,
              out -> descriptions.forEach((name, description) -> out.name(name + "/")
                  .beginObject().name("type").string(types.getOrDefault(name, name)).name("accessor")
                  .string("auth_" + name + "_spike").name("description").string(description).name("local").bool(false)
                  .name("options").nullValue().name("config").beginObject().name("default_lease_ttl").number(0)
                  .name("max_lease_ttl").number(0).endObject().endObject()));
        })));
  }
}
