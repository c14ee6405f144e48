package io.spike.cli.tree;

import io.spike.api.secret.SecretLocation;

/** What {@code spike export} writes. */
sealed interface ExportSelection {

  /** The narrowest folder that holds all selected secrets. */
  String folder();

  /** The narrowest folder that holds the selected secrets of one tenant, if {@link #folder} spans tenants. */
  String folderOf(String tenant);

  /** Whether nothing narrows the export, so that an empty one cannot be the result of a wrong name. */
  boolean isEverything();

  /** All secrets in a folder. */
  record Folder(String folder) implements ExportSelection {

    @Override
    public String folderOf(String tenant) {
      return Folders.TENANTS + tenant + "/";
    }

    @Override
    public boolean isEverything() {
      return folder.isEmpty();
    }
  }

  /** A tenant, Kubernetes cluster and namespace (segments of a secret's path). An empty name selects all. */
  record Hierarchy(String tenant, String cluster, String namespace) implements ExportSelection {

    @Override
    public boolean isEverything() {
      return tenant.isEmpty() && cluster.isEmpty() && namespace.isEmpty();
    }

    boolean includes(SecretLocation location) {
      return matches(tenant, location.tenant()) && matches(cluster, location.cluster())
          && matches(namespace, location.namespace());
    }

    private static boolean matches(String selected, String name) {
      return selected.isEmpty() || selected.equals(name);
    }

    @Override
    public String folder() {
      return tenant.isEmpty() ? "" : folderOf(tenant);
    }

    @Override
    public String folderOf(String name) {
      if (cluster.isEmpty())
        return Folders.TENANTS + name + "/";
      return namespace.isEmpty()
          ? SecretLocation.clusterFolder(name, cluster)
          : SecretTree.namespaceFolder(name, cluster, namespace);
    }
  }
}
