package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that Kubernetes nodes reserved for one tenant are tainted, and that pods run only on the nodes meant for them.
 * A sole tenant is one whose pods must run on its own nodes.
 */
final class NodeInspection {

  private final Namespaces namespaces;
  /** By node; empty for a shared node. */
  private final Map<String, String> tenantByNode = new HashMap<>();
  private final Set<String> spikeNodes = new HashSet<>();
  private final boolean hasReservedNodes;
  private final List<String> untaintedNodes = new ArrayList<>();
  private final List<String> misplacedPods = new ArrayList<>();
  private final List<String> podsWithForeignTolerations = new ArrayList<>();

  NodeInspection(Kubectl kubectl, Namespaces namespaces) throws CommandException {
    this.namespaces = namespaces;
    kubectl.forEach("nodes", this::inspectNode);
    hasReservedNodes = !spikeNodes.isEmpty() || namespaces.tenantNamespaces().stream().anyMatch(Namespace::isSoleTenant)
        || tenantByNode.values().stream().anyMatch(tenant -> !tenant.isEmpty());
  }

  /** Whether SPIKE or any tenant has nodes of its own, or should have. */
  boolean hasReservedNodes() {
    return hasReservedNodes;
  }

  List<String> untaintedNodes() {
    return untaintedNodes;
  }

  /** Pods on another tenant's node, tenants' pods on SPIKE's nodes, and a sole tenant's pods on a shared node. */
  List<String> misplacedPods() {
    return misplacedPods;
  }

  List<String> podsWithForeignTolerations() {
    return podsWithForeignTolerations;
  }

  private void inspectNode(KubeObject node) {
    String tenant = node.text("metadata", "labels", Labels.TENANT);
    tenantByNode.put(node.name(), tenant);
    if (node.at("metadata", "labels").has(Labels.POOL))
      spikeNodes.add(node.name());
    if (!tenant.isEmpty() && node.list("spec", "taints").stream()
        .noneMatch(taint -> taint.text("key").equals(Labels.TENANT) && taint.text("value").equals(tenant)
            && !taint.text("effect").equals("PreferNoSchedule")))
      untaintedNodes.add(node.name());
  }

  void inspectPod(KubeObject pod) {
    Namespace namespace = namespaces.get(pod.namespace());
    boolean inspected = namespace.hasTenant() || (hasReservedNodes && !namespace.isExempt());
    if (!inspected)
      return;
    String node = pod.text("spec", "nodeName");
    String owner = tenantByNode.get(node);
    boolean isOnWrongNode = owner != null && !owner.equals(namespace.tenant())
        && (!owner.isEmpty() || namespace.isSoleTenant());
    if (isOnWrongNode || (namespace.hasTenant() && spikeNodes.contains(node)))
      misplacedPods.add(pod.qualifiedName() + " on " + node);
    if (pod.list("spec", "tolerations").stream().anyMatch(toleration -> isForeign(toleration, namespace)))
      podsWithForeignTolerations.add(pod.qualifiedName());
  }

  private static boolean isForeign(KubeObject toleration, Namespace namespace) {
    return switch (toleration.text("key")) {
      // Tolerates every taint.
      case "" -> true;
      case Labels.TENANT -> !namespace.hasTenant() || !toleration.text("value").equals(namespace.tenant())
          || !Set.of("", "Equal").contains(toleration.text("operator"));
      case Labels.POOL -> namespace.hasTenant();
      default -> false;
    };
  }
}
