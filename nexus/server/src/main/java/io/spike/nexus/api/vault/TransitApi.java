package io.spike.nexus.api.vault;

import io.spike.api.secret.TransitPaths;
import io.spike.api.secret.Validation;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.Route;
import io.spike.nexus.transit.TransitCipher;
import io.spike.nexus.transit.TransitKeys;
import io.spike.store.log.LogState;
import io.spike.store.transit.TransitAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Vault's transit engine, at {@code transit/} in every namespace and at its aliases. None of its paths is a path of KV version 2, so it
 * coexists with such an alias of the same name.
 */
public final class TransitApi {

  static final String MOUNT = TransitPaths.DEFAULT_MOUNT;

  private static final Pattern PATH = Pattern
      .compile(MOUNT + "(?:keys/?|keys/(?<managed>[^/]+)(?<change>/rotate|/config"
          + "|/trim)?|(?<use>encrypt|decrypt|rewrap|datakey/plaintext|datakey/wrapped)/(?<used>[^/]+))");

  private final TransitKeys keys;
  private final TransitCipher cipher;

  public TransitApi(TransitKeys keys, TransitCipher cipher) {
    this.keys = keys;
    this.cipher = cipher;
  }

  Map<String, Map<String, Route<?>>> routes() {
    Map<String, Map<String, Route<?>>> all = new HashMap<>(TransitRandomRoute.of());
    TransitKeyRoutes.of(keys).forEach((path, route) -> all.put(MOUNT + path, route));
    TransitCipherRoutes.of(cipher).forEach((path, route) -> all.put(MOUNT + path, route));
    return all;
  }

  /** Whether {@code sys/mounts} lists {@code transit/} for this caller, even without an alias. */
  boolean isListed(Call call, String namespace) {
    return keys.hasVisibleKeys(call, namespace);
  }

  boolean mayList(Call call, String namespace, String mount) {
    return keys.mayList(call, namespace, mount);
  }

  /** Whether a path without its namespace is that of a supported operation. */
  static boolean handlesPath(String path) {
    return path.startsWith(MOUNT) && (PATH.matcher(path).matches() || TransitRandomRoute.handlesPath(path));
  }

  /** A route whose path variable, if it has one, is the key's name. */
  static Route<VaultRequest> route(TransitAction action, Route.Handler<VaultRequest> handler) {
    return new Route<>(Operation.of(action), VaultRequest::read,
        (VaultRequest request) -> action.fullPath(request.namespace(), request.transitKey()), handler)
        .validatedBy(request -> action == TransitAction.LIST ? null : Validation.transitKeyName(request.path()));
  }

  /** Vault's names for what the caller may do on a path below a transit mount. */
  static List<String> capabilities(Call call, String namespace, String mount, String remainingPath, LogState state) {
    String path = MOUNT + remainingPath;
    Matcher parts = PATH.matcher(path);
    if (!parts.matches()) {
      return List.of(TransitRandomRoute.handlesPath(path) ? "update" : "deny");
    }
    String key = parts.group("use") != null ? parts.group("used") : String.valueOf(parts.group("managed"));
    Map<String, TransitAction> required;
    if (parts.group("use") != null) {
      required = Map.of("update", TransitAction.ofPath(TransitAction.PREFIX + parts.group("use") + "/").orElseThrow());
    } else if (parts.group("managed") == null) {
      required = Map.of("list", TransitAction.LIST);
    } else if (parts.group("change") != null) {
      required = Map.of("update", TransitAction.MANAGE);
    } else {
      required = Map.of("read", TransitAction.READ, "create", TransitAction.MANAGE, "update", TransitAction.MANAGE,
          "delete", TransitAction.MANAGE);
    }
    List<String> allowed = required.entrySet().stream()
        .filter(each -> call.permissions().allows(Operation.of(each.getValue()),
            each.getValue().fullPath(namespace, TransitPaths.qualifiedName(mount, key)), state))
        .map(Map.Entry::getKey).sorted().toList();
    return allowed.isEmpty() ? List.of("deny") : allowed;
  }
}
