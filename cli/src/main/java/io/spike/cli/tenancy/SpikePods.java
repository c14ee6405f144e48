package io.spike.cli.tenancy;

import java.util.HashSet;
import java.util.Set;

/**
 * Collects the namespaces and the lowest priority of SPIKE's own server pods (Nexus and Keeper), which it recognizes by
 * the Helm chart's labels.
 */
final class SpikePods {

  /** Only Kubernetes' own classes, such as system-cluster-critical, are higher. */
  private static final int HIGHEST_USER_PRIORITY = 1_000_000_000;
  private static final Set<String> SERVERS = Set.of("nexus", "keeper");

  private final Set<String> namespaces = new HashSet<>();
  private int lowestPriority = HIGHEST_USER_PRIORITY;

  /** Ignores other pods. */
  void add(KubeObject pod) {
    KubeObject labels = pod.at("metadata", "labels");
    if (labels.text("app.kubernetes.io/name").equals("spike")
        && SERVERS.contains(labels.text("app.kubernetes.io/component"))) {
      namespaces.add(pod.namespace());
      lowestPriority = Math.min(lowestPriority, pod.number("spec", "priority"));
    }
  }

  boolean hasPodIn(Namespace namespace) {
    return namespaces.contains(namespace.name());
  }

  /**
   * Whether the class has a higher priority than one of these pods. True of Kubernetes' system classes even if SPIKE
   * runs outside the cluster.
   */
  boolean areOutrankedBy(KubeObject priorityClass) {
    return priorityClass.number("value") > lowestPriority;
  }
}
