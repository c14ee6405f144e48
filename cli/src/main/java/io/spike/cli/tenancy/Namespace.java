package io.spike.cli.tenancy;

import java.util.Map;
import java.util.Set;

/** A Kubernetes namespace, and what its labels say about the tenant that owns it. */
record Namespace(String name, Map<String, String> labels) {

  /** The same as in the admission policies. */
  private static final Set<String> SYSTEM = Set.of("kube-system", "gatekeeper-system", "kyverno");

  /** Empty if it belongs to no tenant. */
  String tenant() {
    return labels.getOrDefault(Labels.TENANT, "");
  }

  boolean hasTenant() {
    return !tenant().isEmpty();
  }

  /** Whether its pods must run on nodes that are reserved for its tenant. */
  boolean isSoleTenant() {
    return "true".equals(labels.get(Labels.SOLE_TENANT));
  }

  /** Whether the admission policies skip it. */
  boolean isExempt() {
    return SYSTEM.contains(name) || "true".equals(labels.get(Labels.SYSTEM));
  }
}
