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
  private final Map<String, String> tenants = new HashMap<>();
  private final Set<String> spikeNodes = new HashSet<>();
  private final boolean hasReservedNodes;
  private final List<String> untainted = new ArrayList<>();
  private final List<String> misplaced = new ArrayList<>();
  private final List<String> foreignTolerations = new ArrayList<>();

  NodeInspection(Kubectl kubectl, Namespaces namespaces) throws CommandException {
    this.namespaces = namespaces;
    kubectl.forEach("nodes", this::inspectNode);
    hasReservedNodes = !spikeNodes.isEmpty() || namespaces.ofTenants().stream().anyMatch(Namespace::isSoleTenant)
        || tenants.values().stream().anyMatch(tenant -> !tenant.isEmpty());
  }

  /** Whether SPIKE or any tenant has nodes of its own, or should have. */
  boolean hasReservedNodes() {
    return hasReservedNodes;
  }

  List<String> untainted() {
    return untainted;
  }

  /** Pods on another tenant's node, tenants' pods on SPIKE's nodes, and a sole tenant's pods on a shared node. */
  List<String> misplaced() {
    return misplaced;
  }

  List<String> foreignTolerations() {
    return foreignTolerations;
  }

  private void inspectNode(KubeObject node) {
    String tenant = node.text("metadata", "labels", Labels.TENANT);
    tenants.put(node.name(), tenant);
    if (node.at("metadata", "labels").has(Labels.POOL))
      spikeNodes.add(node.name());
    if (!tenant.isEmpty() && node.list("spec", "taints").stream()
        .noneMatch(taint -> taint.text("key").equals(Labels.TENANT) && taint.text("value").equals(tenant)
            && !taint.text("effect").equals("PreferNoSchedule")))
      untainted.add(node.name());
  }

  void inspectPod(KubeObject pod) {
    Namespace namespace = namespaces.get(pod.namespace());
    boolean inspected = namespace.hasTenant() || (hasReservedNodes && !namespace.isExempt());
    if (!inspected)
      return;
    String node = pod.text("spec", "nodeName");
    String owner = tenants.get(node);
    boolean foreign = owner != null && !owner.equals(namespace.tenant())
        && (!owner.isEmpty() || namespace.isSoleTenant());
    if (foreign || (namespace.hasTenant() && spikeNodes.contains(node)))
      misplaced.add(pod.qualifiedName() + " on " + node);
    if (pod.list("spec", "tolerations").stream().anyMatch(toleration -> isForeign(toleration, namespace)))
      foreignTolerations.add(pod.qualifiedName());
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
