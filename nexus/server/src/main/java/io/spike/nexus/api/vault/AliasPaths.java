package io.spike.nexus.api.vault;

import io.spike.api.MountType;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.mount.MountRules;
import java.util.HashMap;
import java.util.Map;

/** Moves a route's match to where a mount alias leads. */
final class AliasPaths {
  private AliasPaths() {}

  /** @param match for the rest of the alias's path, as if it were at {@code secret/} or {@code transit/} */
  static RouteMatch<?> moveTo(MountResolver.ResolvedAlias alias, RouteMatch<?> match) throws Failure {
    Map<String, String> variables = new HashMap<>(match.variables());
    if (alias.mount().type() == MountType.TRANSIT) {
      variables.put(VaultRequest.TRANSIT_MOUNT, alias.mount().path());
    } else if (!isTenantSettings(alias)) {
      String path = alias.mount().folder() + variables.getOrDefault(VaultRequest.PATH, "");
      MountRules.requireInsideTenant(alias.tenant(), path);
      variables.put(VaultRequest.PATH, path);
    }
    return new RouteMatch<>(match.route(), variables);
  }

  /** {@code secret/config} has the settings of the whole tenant, whichever folder {@code secret/} serves. */
  private static boolean isTenantSettings(MountResolver.ResolvedAlias alias) {
    return alias.mount().path().equals(MountRoutes.DEFAULT_MOUNT) && alias.mount().type() == MountType.KV2
        && alias.remainingPath().equals("config");
  }

  /** The equivalent at {@code secret/} of a decoded path such as {@code data/db} below the alias; empty if it has none. */
  static String toDefaultMountPath(MountResolver.ResolvedAlias alias, String path) {
    String[] parts = path.split("/", 2);
    String folder = alias.mount().folder();
    return parts.length == 2 && MountRules.isInsideTenant(alias.tenant(), folder + parts[1])
        ? MountRoutes.DEFAULT_MOUNT + parts[0] + "/" + folder + parts[1]
        : "";
  }
}
