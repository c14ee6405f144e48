package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The tenant isolation checks of {@code spike tenancy check --kubernetes}. Level 1 is for any shared cluster and level
 * 2 for tenants that distrust each other; level 3 adds no Kubernetes checks.
 */
final class KubernetesChecks {

  private static final String ISOLATION = "isolation";
  private static final String FAIRNESS = "fairness";
  private static final String APPLY_MANIFESTS_ADVICE = "apply the output of 'spike tenant manifests'";
  private static final Set<String> FINISHED_PHASES = Set.of("Succeeded", "Failed");

  private KubernetesChecks() {}

  /** Runs the checks up to {@code level}; throws if any query fails. */
  static List<CheckResult> run(Kubectl kubectl, int level, Set<String> operators) throws CommandException {
    Namespaces namespaces = new Namespaces(kubectl);
    NodeInspection nodes = new NodeInspection(kubectl, namespaces);
    SpikePods spikePods = new SpikePods();
    PodAddresses addresses = new PodAddresses();
    // Pods are listed only once, because that is the largest query.
    kubectl.forEach("pods", pod -> {
      if (FINISHED_PHASES.contains(pod.text("status", "phase")))
        return;
      nodes.inspectPod(pod);
      spikePods.add(pod);
      Namespace namespace = namespaces.get(pod.namespace());
      if (namespace.hasTenant())
        pod.list("status", "podIPs").forEach(address -> addresses.add(address.text("ip"), namespace.tenant()));
    });
    QuotaInspection quotas = new QuotaInspection(kubectl, namespaces, spikePods);
    NetworkInspection network = new NetworkInspection(kubectl, namespaces, addresses);
    RbacInspection rbac = new RbacInspection(kubectl, namespaces, spikePods, operators);
    List<CheckResult> results = new ArrayList<>(List.of(
        new CheckResult("namespace-without-quota", FAIRNESS, 1, quotas.withoutCpuAndMemoryLimit(),
            APPLY_MANIFESTS_ADVICE),
        new CheckResult("namespace-allows-preemption", FAIRNESS, 1, quotas.allowingPreemption(),
            APPLY_MANIFESTS_ADVICE + ", and give SPIKE a priority class above those in --priority-class"),
        new CheckResult("namespace-allows-cross-affinity", FAIRNESS, 1, quotas.allowingCrossNamespaceAffinity(),
            APPLY_MANIFESTS_ADVICE),
        new CheckResult("namespace-without-limit-range", FAIRNESS, 1,
            namespaces.tenantNamespacesWithout(kubectl, "limitranges", KubernetesChecks::setsDefaults),
            APPLY_MANIFESTS_ADVICE),
        new CheckResult("namespace-without-pod-security", ISOLATION, 1,
            namespaces.tenantNamespaces().stream()
                .filter(namespace -> !"restricted".equals(namespace.labels().get(Labels.POD_SECURITY)))
                .map(Namespace::name).toList(),
            "kubectl label --overwrite namespace NAME " + Labels.POD_SECURITY + "=restricted"),
        new CheckResult("namespace-without-default-deny", ISOLATION, 1, network.withoutDefaultDeny(),
            APPLY_MANIFESTS_ADVICE),
        new CheckResult("network-policy-open-ingress", ISOLATION, 1, network.openIngress(),
            "select the namespaces that may connect, or exclude the pod network from the ipBlock"),
        new CheckResult("binding-to-everyone", ISOLATION, 1, rbac.bindingsToEveryone(),
            "bind the role to specific groups, or delete the binding"),
        new CheckResult("binding-crosses-tenants", ISOLATION, 1, rbac.bindingsAcrossTenants(),
            "delete the binding in the other tenant's namespace, or name the cluster's own staff with --operator"),
        new CheckResult("binding-outside-tenant", ISOLATION, 1, rbac.bindingsOutsideTenant(),
            "replace it with a RoleBinding in the tenant's namespace, or name the cluster's own staff with --operator"),
        new CheckResult("spike-in-tenant-namespace", ISOLATION, 1, rbac.bindingsThatControlSpike(),
            "move SPIKE to a namespace of its own, or name the cluster's own staff with --operator")));
    if (level < 2)
      return results;
    results.addAll(List.of(
        new CheckResult("tenant-can-change-isolation", ISOLATION, 2, rbac.bindingsThatChangeIsolation(),
            "bind the role tenant-admin instead; the built-in admin and edit roles can change network policies"),
        new CheckResult("network-policy-open-egress", ISOLATION, 2, network.openEgress(),
            "restrict the rule to the destinations or ports that the tenant needs, or exclude the pod network from the ipBlock"),
        new CheckResult("tenant-node-without-taint", ISOLATION, 2, nodes.untaintedNodes(),
            "kubectl taint --overwrite node NAME " + Labels.TENANT + "=TENANT:NoSchedule"),
        new CheckResult("pod-on-wrong-node", ISOLATION, 2, nodes.misplacedPods(),
            "install the admission policies and recreate the pod; label a node agent's namespace " + Labels.SYSTEM
                + "=true"),
        new CheckResult("pod-with-foreign-toleration", ISOLATION, 2, nodes.podsWithForeignTolerations(),
            "remove the toleration; label a node agent's namespace " + Labels.SYSTEM + "=true"),
        new CheckResult("admission-policy-missing", ISOLATION, 2,
            nodes.hasReservedNodes() ? AdmissionInspection.findViolations(kubectl, namespaces) : List.of(),
            "install deploy/policies/gatekeeper or deploy/policies/kyverno, with webhooks that fail closed")));
    return results;
  }

  private static boolean setsDefaults(KubeObject range) {
    return range.list("spec", "limits").stream()
        .anyMatch(limit -> limit.text("type").equals("Container") && !limit.map("defaultRequest").isEmpty());
  }
}
