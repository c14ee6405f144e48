package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds tenants' Kubernetes namespaces whose ResourceQuotas do not limit CPU and memory, or allow cross-namespace
 * affinity or the preemption of SPIKE's own server pods (Nexus and Keeper).
 */
final class QuotaInspection {

  private record Scope(String name, String operator, List<String> values) {

    boolean matchesPriorityClass(String priorityClass) {
      return name.equals("PriorityClass") && switch (operator) {
        case "Exists" -> true;
        case "In" -> values.contains(priorityClass);
        case "NotIn" -> !values.contains(priorityClass);
        default -> false;
      };
    }
  }

  private final List<String> tenantNamespaces;
  private final Set<String> namespacesWithLimits = new HashSet<>();
  /** By namespace, the scopes of each quota that allows no pods. */
  private final Map<String, List<List<Scope>>> zeroPodQuotaScopes = new HashMap<>();
  private final List<String> preemptingClasses = new ArrayList<>();

  QuotaInspection(Kubectl kubectl, Namespaces namespaces, SpikePods spikePods) throws CommandException {
    tenantNamespaces = namespaces.tenantNamespaces().stream().map(Namespace::name).toList();
    kubectl.forEach("resourcequotas", this::inspect);
    kubectl.forEach("priorityclasses.scheduling.k8s.io", priorityClass -> {
      if (spikePods.areOutrankedBy(priorityClass))
        preemptingClasses.add(priorityClass.name());
    });
  }

  List<String> withoutCpuAndMemoryLimit() {
    return tenantNamespaces.stream().filter(namespace -> !namespacesWithLimits.contains(namespace)).toList();
  }

  List<String> allowingCrossNamespaceAffinity() {
    return tenantNamespaces.stream()
        .filter(namespace -> !forbidsPods(namespace, scope -> scope.name.equals("CrossNamespacePodAffinity"))).toList();
  }

  /** Namespaces that can use a priority class above that of a Nexus or Keeper, each with those classes. */
  List<String> allowingPreemption() {
    List<String> findings = new ArrayList<>();
    for (String namespace : tenantNamespaces) {
      List<String> usable = preemptingClasses.stream()
          .filter(name -> !forbidsPods(namespace, scope -> scope.matchesPriorityClass(name))).toList();
      if (!usable.isEmpty())
        findings.add(namespace + " with " + String.join(" and ", usable));
    }
    return findings;
  }

  /** A quota applies only to the pods that match all of its scopes. */
  private boolean forbidsPods(String namespace, Predicate<Scope> matches) {
    return zeroPodQuotaScopes.getOrDefault(namespace, List.of()).stream()
        .anyMatch(scopes -> scopes.stream().allMatch(matches));
  }

  private void inspect(KubeObject quota) {
    KubeObject hard = quota.at("spec", "hard");
    List<Scope> scopes = Stream
        .concat(quota.texts("spec", "scopes").stream().map(name -> new Scope(name, "Exists", List.of())),
            quota.list("spec", "scopeSelector", "matchExpressions").stream()
                .map(scope -> new Scope(scope.text("scopeName"), scope.text("operator"), scope.texts("values"))))
        .toList();
    if (scopes.isEmpty() && Stream.of("cpu", "memory")
        .allMatch(name -> hard.has(name) || hard.has("requests." + name) || hard.has("limits." + name)))
      namespacesWithLimits.add(quota.namespace());
    if (hard.text("pods").equals("0") || hard.text("count/pods").equals("0"))
      zeroPodQuotaScopes.computeIfAbsent(quota.namespace(), _ -> new ArrayList<>()).add(scopes);
  }
}
