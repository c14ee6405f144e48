package io.spike.nexus.api.vault;

import io.spike.api.Reason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.mount.MountResolver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a mount alias takes a request whose path also has a built-in meaning: {@code secret/db} for KV version 1, or
 * {@code team/transit/keys}, which could be in the namespace {@code team}. It decides on this node's state, so that requests to the
 * built-in mounts need no extra quorum round, and confirms the decision once the request has caught up. For one request.
 */
final class AliasOverride {
  private final MountResolver aliases;
  private final List<NamespacedPath> readings;
  private final long decidedAt;

  /** @param readings the ways to split the request into a namespace and a path, by precedence; the last is built in */
  AliasOverride(MountResolver aliases, List<NamespacedPath> readings) {
    this.aliases = aliases;
    this.readings = readings;
    this.decidedAt = aliases.stateSequence();
  }

  /** The reading that an alias takes. */
  Optional<NamespacedPath> find() {
    return readings.stream().filter(each -> !yieldsToTenant(each))
        .filter(each -> aliases.overridesBuiltIn(each.namespace(), each.path())).findFirst();
  }

  /** A system alias never takes the built-in paths of an existing tenant. */
  private boolean yieldsToTenant(NamespacedPath reading) {
    String tenant = readings.getLast().namespace();
    return reading.namespace().isEmpty() && !tenant.isEmpty() && aliases.isTenant(tenant);
  }

  /** Whether a path without a namespace header is a tenant's name and a built-in path, which no system alias takes. */
  static boolean isBuiltInPathOfTenant(MountResolver aliases, String path) {
    String[] parts = path.split("/", 2);
    return !VaultKvApi.isBuiltIn(path) && parts.length == 2 && VaultKvApi.isBuiltIn(parts[1])
        && aliases.isTenant(parts[0]);
  }

  MountResolver.ResolvedAlias resolve(NamespacedPath taken, Principal caller, Instant deadline) throws Exception {
    return MountResolver.ResolvedAlias
        .find(aliases.aliasTable(caller, taken.namespace(), deadline), taken.namespace(), taken.path())
        .filter(_ -> !yieldsToTenant(taken)).orElseThrow(AliasOverride::changed);
  }

  /** Makes a built-in route fail if an alias turns out to take the request. */
  <Q> RouteMatch<Q> confirmAbsence(RouteMatch<Q> match) {
    Route<Q> route = match.route();
    if (route.credential() != null) {
      return match;
    }
    return new RouteMatch<>(route.precededBy((call, _) -> {
      // A put is optimistic: catching up would double its round trips.
      if (route.operation() == Operation.SECRET_PUT) {
        call.setMountCheck(this::requireAbsence);
      } else {
        aliases.catchUp(call.deadline());
      }
      if (aliases.stateSequence() != decidedAt) {
        requireAbsence();
      }
      NamespacedPath builtIn = readings.getLast();
      if (route.operation() == Operation.CAPABILITIES_READ
          && (builtIn.path() + "/").startsWith(MountRoutes.DEFAULT_MOUNT)
          && aliases.requireAliasTable(call, builtIn.namespace()).find(builtIn.path()).isPresent()) {
        // What is an invalid path in version 2 may be a secret in version 1, and some clients delete their copy on 404.
        throw changed();
      }
    }), match.variables());
  }

  private void requireAbsence() throws Failure {
    if (find().isPresent()) {
      throw changed();
    }
  }

  private static Failure changed() {
    return Failure.notReady(Reason.LAGGING, "the mount at this path has just changed: send the request again");
  }
}
