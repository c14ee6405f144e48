package io.spike.nexus.api.vault;

import io.spike.nexus.access.Operation;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.Route;
import java.util.List;
import java.util.Set;

/** Paths under the mount that KV version 2 does not have. Clients print the warning that comes with the 404. */
final class InvalidKvPathRoutes {

  private static final Set<String> ROOTS = Set.of("secret/metadata", "secret/data", "secret/delete", "secret/undelete",
      "secret/destroy");

  private InvalidKvPathRoutes() {}

  /** Whether the path is one of the engine's own folders, which at most supports listing. */
  static boolean isRoot(String path) {
    return ROOTS.contains(path.endsWith("/") ? path.substring(0, path.length() - 1) : path);
  }

  static Route<?> route(HttpRequest request, String path) {
    String verb = switch (request.method()) {
      case "POST", "PUT" -> "put";
      case "PATCH" -> "patch";
      case "DELETE" -> "delete";
      case "LIST" -> "list";
      default -> request.query("list").isPresent() ? "list" : "get";
    };
    String warning = isRoot(path) && !verb.equals("list")
        ? "Non-listing operations on the root of a K/V v2 mount are not supported."
        : "Invalid path for a versioned K/V secrets engine. See the API docs for the appropriate API endpoints to use. "
            + "If using the Vault CLI, use 'vault kv " + verb + "' for this operation.";
    return VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ,
        (call, _) -> VaultEnvelope.warnings(404, call, null, List.of(warning)));
  }
}
