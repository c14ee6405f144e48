package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds tenants' Kubernetes namespaces that have no default-deny NetworkPolicy, and policies that allow traffic with
 * another tenant or with anywhere.
 */
final class NetworkInspection {

  /** Stands for a tenant that does not exist yet. Its name is not a valid label value. */
  private static final Map<String, String> UNKNOWN_TENANT_LABELS = Map.of(Labels.TENANT, "?");
  private static final int MAX_PORT = 65_535;

  private final Namespaces namespaces;
  private final PodAddresses podAddresses;
  private final Set<String> ingressDenied = new HashSet<>();
  private final Set<String> egressDenied = new HashSet<>();
  private final List<String> openIngress = new ArrayList<>();
  private final List<String> openEgress = new ArrayList<>();

  NetworkInspection(Kubectl kubectl, Namespaces namespaces, PodAddresses podAddresses) throws CommandException {
    this.podAddresses = podAddresses;
    this.namespaces = namespaces;
    kubectl.forEach("networkpolicies.networking.k8s.io", this::inspect);
  }

  List<String> withoutDefaultDeny() {
    return namespaces.tenantNamespaces().stream().map(Namespace::name)
        .filter(name -> !ingressDenied.contains(name) || !egressDenied.contains(name)).toList();
  }

  /** Policies that allow connections from anywhere or from another tenant. */
  List<String> openIngress() {
    return openIngress;
  }

  /** Policies that allow connections on every port to anywhere or to another tenant. */
  List<String> openEgress() {
    return openEgress;
  }

  private void inspect(KubeObject policy) {
    Namespace namespace = namespaces.get(policy.namespace());
    if (!namespace.hasTenant())
      return;
    KubeObject spec = policy.at("spec");
    // A policy denies whatever no rule allows to the pods that it selects.
    boolean allPods = spec.map("podSelector", "matchLabels").isEmpty()
        && spec.list("podSelector", "matchExpressions").isEmpty();
    if (spec.texts("policyTypes").contains("Ingress")) {
      if (allPods)
        ingressDenied.add(namespace.name());
      if (spec.list("ingress").stream().anyMatch(rule -> isOpen(rule.list("from"), namespace.tenant())))
        openIngress.add(policy.qualifiedName());
    }
    if (spec.texts("policyTypes").contains("Egress")) {
      if (allPods)
        egressDenied.add(namespace.name());
      if (spec.list("egress").stream()
          .anyMatch(rule -> coversAllPorts(rule) && isOpen(rule.list("to"), namespace.tenant())))
        openEgress.add(policy.qualifiedName());
    }
  }

  /** Whether the rule's ranges add up to all ports of a protocol. */
  private static boolean coversAllPorts(KubeObject rule) {
    Map<String, BitSet> byProtocol = new HashMap<>();
    for (KubeObject range : rule.list("ports")) {
      if (!range.has("port"))
        return true;
      boolean named = !range.text("port").chars().allMatch(Character::isDigit);
      if (!named)
        byProtocol.computeIfAbsent(range.text("protocol"), _ -> new BitSet()).set(range.number("port"),
            Math.max(range.number("port"), range.number("endPort")) + 1);
    }
    return rule.list("ports").isEmpty()
        || byProtocol.values().stream().anyMatch(ports -> ports.nextClearBit(1) > MAX_PORT);
  }

  /** A pod selector does not narrow a peer, because tenants choose their pods' labels. */
  private boolean isOpen(List<KubeObject> peers, String tenant) {
    return peers.isEmpty() || peers.stream()
        .anyMatch(peer -> (peer.has("ipBlock") && isOpenBlock(peer.at("ipBlock"), tenant))
            || (peer.has("namespaceSelector") && selectsAnotherTenant(peer.at("namespaceSelector"), tenant)));
  }

  private boolean isOpenBlock(KubeObject block, String tenant) {
    return (block.text("cidr").endsWith("/0") && block.list("except").isEmpty())
        || podAddresses.includesAnotherTenant(block.text("cidr"), block.texts("except"), tenant);
  }

  private boolean selectsAnotherTenant(KubeObject selector, String tenant) {
    Map<String, String> required = selector.map("matchLabels");
    if (tenant.equals(required.get(Labels.TENANT)))
      return false;
    String name = required.get("kubernetes.io/metadata.name");
    List<Namespace> candidates = name == null ? namespaces.tenantNamespaces() : List.of(namespaces.get(name));
    return matches(selector, UNKNOWN_TENANT_LABELS) || candidates.stream()
        .anyMatch(other -> other.hasTenant() && !other.tenant().equals(tenant) && matches(selector, other.labels()));
  }

  private static boolean matches(KubeObject selector, Map<String, String> labels) {
    return labels.entrySet().containsAll(selector.map("matchLabels").entrySet())
        && selector.list("matchExpressions").stream().allMatch(expression -> {
          String value = labels.get(expression.text("key"));
          boolean listed = value != null && expression.texts("values").contains(value);
          return switch (expression.text("operator")) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "DoesNotExist" -> value == null;
            default -> value != null;
          };
        });
  }
}
