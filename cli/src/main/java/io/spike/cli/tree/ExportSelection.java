package io.spike.cli.tree;

import io.spike.api.SecretLocation;

/**
 * The tenant, Kubernetes cluster and namespace (segments of a secret's path) to which {@code spike export} is limited.
 * An empty name selects all.
 */
record ExportSelection(String tenant, String cluster, String namespace) {

  boolean isEverything() {
    return tenant.isEmpty() && cluster.isEmpty() && namespace.isEmpty();
  }

  boolean includes(SecretLocation location) {
    return matches(tenant, location.tenant()) && matches(cluster, location.cluster())
        && matches(namespace, location.namespace());
  }

  private static boolean matches(String selected, String name) {
    return selected.isEmpty() || selected.equals(name);
  }

  /** The narrowest folder that holds all selected secrets. */
  String folder() {
    return tenant.isEmpty() ? "" : folderOf(tenant);
  }

  /** The narrowest folder that holds the selected secrets of one tenant. */
  String folderOf(String name) {
    if (cluster.isEmpty())
      return "tenants/" + name + "/";
    return namespace.isEmpty()
        ? SecretLocation.clusterFolder(name, cluster)
        : SecretTree.namespaceFolder(name, cluster, namespace);
  }
}
