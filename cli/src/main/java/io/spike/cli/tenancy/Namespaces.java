package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The namespaces of a Kubernetes cluster, read once for the tenant isolation checks. */
final class Namespaces {

  private final Map<String, Namespace> byName = new TreeMap<>();
  private final List<Namespace> tenantNamespaces;

  /** Throws if none belongs to a tenant, because every check would then pass. */
  Namespaces(Kubectl kubectl) throws CommandException {
    kubectl.forEach("namespaces",
        object -> byName.put(object.name(), new Namespace(object.name(), object.map("metadata", "labels"))));
    tenantNamespaces = byName.values().stream().filter(Namespace::hasTenant).toList();
    if (tenantNamespaces.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "no namespace has the label " + Labels.TENANT
          + "; apply the output of 'spike tenant manifests', or select another cluster with --kube-context.");
  }

  /** One that does not exist has no labels. */
  Namespace get(String name) {
    return Objects.requireNonNullElseGet(byName.get(name), () -> new Namespace(name, Map.of()));
  }

  /** Those that belong to a tenant, by name. */
  List<Namespace> tenantNamespaces() {
    return tenantNamespaces;
  }

  /** The names of the tenants' namespaces in which no object of the resource type is {@code sufficient}. */
  List<String> tenantNamespacesWithout(Kubectl kubectl, String resource, Predicate<KubeObject> sufficient)
      throws CommandException {
    Set<String> covered = new HashSet<>();
    kubectl.forEach(resource, object -> {
      if (sufficient.test(object))
        covered.add(object.namespace());
    });
    return tenantNamespaces.stream().map(Namespace::name).filter(name -> !covered.contains(name)).toList();
  }
}
