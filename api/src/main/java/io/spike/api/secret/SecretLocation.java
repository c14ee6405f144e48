package io.spike.api.secret;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A secret's place in the hierarchy of tenants, clusters and namespaces. Each component is one path segment.
 *
 * @param namespace empty for a global secret of the cluster
 */
public record SecretLocation(String tenant, String cluster, String namespace, String name) {

  private static final Pattern PATH = Pattern
      .compile("tenants/([^/]+)/clusters/([^/]+)/(?:global_secrets|namespaces/([^/]+)/secrets)/([^/]+)");

  /** Empty if the path is outside the hierarchy. */
  public static Optional<SecretLocation> parse(String path) {
    Matcher parts = PATH.matcher(path);
    return parts.matches()
        ? Optional.of(new SecretLocation(parts.group(1), parts.group(2), parts.group(3) == null ? "" : parts.group(3),
            parts.group(4)))
        : Optional.empty();
  }

  /** The folder that holds everything of a cluster, with a trailing slash. */
  public static String clusterFolder(String tenant, String cluster) {
    return "tenants/" + tenant + "/clusters/" + cluster + "/";
  }

  /** The folder of a namespace's secrets, or of the global ones if {@code namespace} is empty, relative to the tenant. */
  public static String folderInTenant(String cluster, String namespace) {
    return "clusters/" + cluster
        + (isGlobal(namespace) ? "/global_secrets/" : "/namespaces/" + namespace + "/secrets/");
  }

  public boolean isGlobal() {
    return isGlobal(namespace);
  }

  private static boolean isGlobal(String namespace) {
    return namespace.isEmpty();
  }

  public String path() {
    return "tenants/" + tenant + "/" + folderInTenant(cluster, namespace) + name;
  }
}
