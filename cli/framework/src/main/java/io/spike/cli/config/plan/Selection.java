package io.spike.cli.config.plan;

import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.ObjectKind;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a configuration to work on.
 *
 * @param tenants their names, with an empty one for the system tenant; none for all that the caller administers
 * @param kinds none for all that the caller administers
 */
public record Selection(Set<String> tenants, Set<ObjectKind> kinds) {

  /** A grant is a policy, so pruning one kind without the other would remove what the files define. */
  public Selection {
    if (kinds.contains(Kinds.POLICY))
      kinds = Stream.concat(kinds.stream(), Stream.of(Kinds.GRANT)).collect(Collectors.toSet());
  }

  boolean includes(ConfigObject object) {
    return (kinds.isEmpty() || kinds.contains(object.kind()))
        && (tenants.isEmpty() || tenants.contains(object.tenant()));
  }

  Set<ObjectKind> kindsIn(Cluster cluster) {
    return kinds.isEmpty()
        ? Kinds.ALL.stream().filter(kind -> !cluster.isPilot() || !kind.equals(Kinds.AUDIT)).collect(Collectors.toSet())
        : kinds;
  }

  Collection<String> tenantsIn(Cluster cluster) {
    return tenants.isEmpty() ? cluster.tenantNames() : new TreeSet<>(tenants);
  }
}
