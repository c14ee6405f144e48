package io.spike.sync;

import io.spike.api.kubernetes.KubernetesNames;
import io.spike.api.secret.SecretLocation;
import io.spike.api.secret.Validation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Maps between secret paths in SPIKE and Kubernetes Secrets. A namespace receives only the secrets of the tenant that
 * it is bound to.
 *
 * @param cluster the name of this Kubernetes cluster in secret paths
 * @param configured the namespaces that the operator has bound; the others are bound by their own labels
 */
record NamespaceBindings(String cluster, Map<String, String> tenantByNamespace, Set<String> configured) {

  static NamespaceBindings none(String cluster) {
    return new NamespaceBindings(cluster, Map.of(), Set.of());
  }

  /** Parses {@code namespace=tenant} pairs; throws {@link IllegalArgumentException} naming the invalid one. */
  static NamespaceBindings parse(String cluster, String pairs) {
    Map<String, String> tenants = new TreeMap<>();
    for (String pair : pairs.split(",", -1)) {
      String[] parts = pair.strip().split("=", -1);
      if (parts.length != 2 || !KubernetesNames.isDnsLabel(parts[0]) || !Validation.isTenantName(parts[1])) {
        throw new IllegalArgumentException(
            "'" + pair.strip() + "' is not of the form namespace=tenant, such as web=acme");
      }
      if (tenants.put(parts[0], parts[1]) != null) {
        throw new IllegalArgumentException("namespace " + parts[0] + " is listed twice; bind it to one tenant");
      }
    }
    return new NamespaceBindings(cluster, tenants, Set.copyOf(tenants.keySet()));
  }

  /** Binds a namespace as its labels request, or to no tenant if that is empty. Labels never change a configured binding. */
  NamespaceBindings withLabeled(String namespace, String tenant) {
    Map<String, String> tenants = new TreeMap<>(tenantByNamespace);
    if (!configured.contains(namespace)) {
      tenants.compute(namespace, (_, _) -> tenant.isEmpty() ? null : tenant);
    }
    return new NamespaceBindings(cluster, tenants, configured);
  }

  /** Whether neither the operator nor the path itself has named the Secret's namespace. */
  boolean needsConsent(SecretRef target, String sourcePath) {
    return !configured.contains(target.namespace()) && sourcePath.equals(sourcePaths(target).getLast());
  }

  Set<String> namespaces() {
    return tenantByNamespace.keySet();
  }

  List<String> namespaces(String tenant) {
    return namespaces().stream().filter(namespace -> tenant.equals(tenantByNamespace.get(namespace))).toList();
  }

  Set<String> tenants() {
    return Set.copyOf(tenantByNamespace.values());
  }

  String tenant(SecretRef target) {
    return Objects.requireNonNull(tenantByNamespace.get(target.namespace()));
  }

  /** The paths that can be the source of a Secret, in order of precedence. */
  List<String> sourcePaths(SecretRef target) {
    return List.of(new SecretLocation(tenant(target), cluster, target.namespace(), target.name()).path(),
        new SecretLocation(tenant(target), cluster, "", target.name()).path());
  }

  /** The Secrets that a path can be the source of. */
  List<SecretRef> targets(String path) {
    return SecretLocation.parse(path)
        .filter(location -> location.cluster().equals(cluster) && KubernetesNames.isSubdomain(location.name()))
        .map(location -> namespaces(location.tenant()).stream()
            .filter(namespace -> location.isGlobal() || namespace.equals(location.namespace()))
            .map(namespace -> new SecretRef(namespace, location.name())).toList())
        .orElse(List.of());
  }
}
