package io.spike.nexus.api.vault;

import io.spike.nexus.call.Failure;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.mount.MountRules;
import io.spike.store.metadata.MountTable;
import java.util.HashMap;
import java.util.Map;

/**
 * Rewrites a request to a mount alias (another mount path that maps to a folder) as the same request to
 * {@code secret/}.
 */
final class AliasPaths {

  private AliasPaths() {}

  /** Moves a match for {@code secret/} and the rest of the alias's path into the alias's folder. */
  static RouteMatch<?> prependAliasFolder(RouteMatch<?> match, MountResolver.ResolvedAlias alias) throws Failure {
    Map<String, String> variables = new HashMap<>(match.variables());
    String path = alias.folder() + variables.getOrDefault(VaultRequest.PATH, "");
    MountRules.requireInsideTenant(alias.tenant(), path);
    variables.put(VaultRequest.PATH, path);
    return new RouteMatch<>(match.route(), variables);
  }

  /** The equivalent of a decoded path such as {@code kv/data/db}; the path itself if it has none. */
  static String toDefaultMountPath(MountTable aliases, String tenant, String path) {
    return aliases.find(path).map(alias -> {
      String[] parts = path.substring(alias.getKey().length()).split("/", 2);
      return parts.length == 2 && MountRules.isInsideTenant(tenant, alias.getValue() + parts[1])
          ? MountRoutes.DEFAULT_MOUNT + parts[0] + "/" + alias.getValue() + parts[1]
          : path;
    }).orElse(path);
  }
}
