package io.spike.cli.tenancy;

import io.spike.cli.output.Renderer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Renders the Kubernetes objects that isolate one of a tenant's namespaces, as YAML. With {@code soleTenant}, its pods
 * must run on the tenant's own nodes.
 *
 * @param admins Kubernetes groups
 * @param viewers Kubernetes groups
 * @param priorityClasses those that pods may use
 * @param spikeNamespace where the secret store's servers (Nexus) run
 */
record NamespaceManifests(String tenant, String namespace, TenantProfile profile, List<String> admins,
    List<String> viewers,
    Map<String, String> quota, List<String> priorityClasses, String spikeNamespace, String dnsNamespace,
    boolean soleTenant) {

  private static final String RBAC = "rbac.authorization.k8s.io";
  private static final String READ = "get, list, watch";
  private static final String WRITE = READ + ", create, update, patch, delete, deletecollection";

  String yaml() {
    return namespaceObject() + limits() + schedulingQuotas() + networkPolicies()
        + (profile.hasApiAccess() ? rbac() : "");
  }

  /** One line of text as a YAML scalar. */
  static String quoted(String text) {
    return Renderer.yaml(text).stripTrailing();
  }

  private String namespaceObject() {
    return """
        ---
        apiVersion: v1
        kind: Namespace
        metadata:
          name: %s
          labels:
            spike.ist/tenant: %s
            spike.ist/sole-tenant: "%s"
            pod-security.kubernetes.io/enforce: restricted
            pod-security.kubernetes.io/warn: restricted
            pod-security.kubernetes.io/audit: restricted
        """.formatted(quoted(namespace), quoted(tenant), soleTenant);
  }

  private String limits() {
    return object("v1", "ResourceQuota", "tenant", "spec:\n  hard:\n" + Renderer.yaml(quota).indent(4))
        + object("v1", "LimitRange", "tenant", """
            spec:
              limits:
                - type: Container
                  defaultRequest: {cpu: 100m, memory: 128Mi, ephemeral-storage: 64Mi}
                  default: {cpu: 500m, memory: 512Mi, ephemeral-storage: 1Gi}
            """);
  }

  /** Keeps the tenant from preempting the pods of SPIKE and other tenants, and from keeping them off nodes. */
  private String schedulingQuotas() {
    // NotIn alone would also match pods without a class.
    String otherClasses = "- {scopeName: PriorityClass, operator: Exists}\n";
    if (!priorityClasses.isEmpty())
      otherClasses += "- scopeName: PriorityClass\n  operator: NotIn\n  values:\n"
          + priorityClasses.stream().map(name -> "    - " + quoted(name) + "\n").collect(Collectors.joining());
    return denyPods("deny-priority-classes", otherClasses)
        + denyPods("deny-cross-namespace-affinity", "- {scopeName: CrossNamespacePodAffinity, operator: Exists}");
  }

  private String denyPods(String name, String scopes) {
    return object("v1", "ResourceQuota", name,
        "spec:\n  hard: {pods: \"0\"}\n  scopeSelector:\n    matchExpressions:\n" + scopes.indent(6));
  }

  /** Policies see a pod's port, not its Service's, and OpenShift's DNS pods listen on 5353. */
  private String networkPolicies() {
    return networkPolicy("default-deny", "policyTypes: [Ingress, Egress]") + networkPolicy("allow-dns",
        """
            policyTypes: [Egress]
            egress:
              - to:
                  - namespaceSelector:
                      matchLabels: {kubernetes.io/metadata.name: %s}
                ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]
            """
            .formatted(quoted(dnsNamespace)))
        + networkPolicy("allow-same-tenant", """
            policyTypes: [Ingress, Egress]
            ingress:
              - from:
                  - namespaceSelector:
                      matchLabels: {spike.ist/tenant: %1$s}
            egress:
              - to:
                  - namespaceSelector:
                      matchLabels: {spike.ist/tenant: %1$s}
            """.formatted(quoted(tenant))) + networkPolicy("allow-nexus", """
            policyTypes: [Egress]
            egress:
              - to:
                  - namespaceSelector:
                      matchLabels: {kubernetes.io/metadata.name: %s}
                    podSelector:
                      matchLabels: {app.kubernetes.io/name: spike, app.kubernetes.io/component: nexus}
                ports: [{port: 8553, protocol: TCP}, {port: 8200, protocol: TCP}]
            """.formatted(quoted(spikeNamespace)));
  }

  private String networkPolicy(String name, String rules) {
    return object("networking.k8s.io/v1", "NetworkPolicy", name, "spec:\n  podSelector: {}\n" + rules.indent(2));
  }

  /** The built-in admin and edit roles are not used, because they can change network policies. */
  private String rbac() {
    String admin = workloadRules(WRITE) + rule("\"\"", "secrets", WRITE)
        + rule("\"\"", "pods/exec, pods/attach, pods/portforward", "get, create")
        + rule("\"\"", "pods/eviction, serviceaccounts/token", "create")
        + rule("\"\"", "pods/ephemeralcontainers", "patch")
        + rule("apps", "deployments/scale, replicasets/scale, statefulsets/scale", "get, update, patch")
        // Kubernetes lets nobody grant a permission that they lack.
        + rule(RBAC, "roles, rolebindings", profile == TenantProfile.ENTERPRISE ? WRITE : READ);
    return role("tenant-admin", admin, admins) + role("tenant-viewer", workloadRules(READ), viewers);
  }

  /** Endpoints are read-only, because they could direct a shared ingress controller to another tenant's pods. */
  private static String workloadRules(String verbs) {
    return rule("\"\"", "pods, services, configmaps, serviceaccounts, persistentvolumeclaims", verbs)
        + rule("apps", "deployments, replicasets, statefulsets, daemonsets", verbs)
        + rule("batch", "jobs, cronjobs", verbs) + rule("autoscaling", "horizontalpodautoscalers", verbs)
        + rule("policy", "poddisruptionbudgets", verbs) + rule("networking.k8s.io", "ingresses", verbs)
        + rule("coordination.k8s.io", "leases", verbs) + rule("\"\"", "namespaces, pods/log", "get")
        + rule("\"\"", "events, endpoints, resourcequotas, limitranges", READ)
        + rule("apps", "controllerrevisions", READ) + rule("discovery.k8s.io", "endpointslices", READ)
        + rule("networking.k8s.io", "networkpolicies", READ);
  }

  private static String rule(String group, String resources, String verbs) {
    return "  - apiGroups: [%s]\n    resources: [%s]\n    verbs: [%s]\n".formatted(group, resources, verbs);
  }

  private String role(String name, String rules, List<String> groups) {
    String subjects = groups.stream()
        .map(group -> "  - apiGroup: " + RBAC + "\n    kind: Group\n    name: " + quoted(group) + "\n")
        .collect(Collectors.joining());
    return object(RBAC + "/v1", "Role", name, "rules:\n" + rules) + object(RBAC + "/v1", "RoleBinding", name,
        "roleRef: {apiGroup: " + RBAC + ", kind: Role, name: " + name + "}\nsubjects:\n" + subjects);
  }

  private String object(String apiVersion, String kind, String name, String body) {
    return """
        ---
        apiVersion: %s
        kind: %s
        metadata:
          name: %s
          namespace: %s
          labels:
            spike.ist/tenant: %s
        """.formatted(apiVersion, kind, name, quoted(namespace), quoted(tenant)) + body;
  }
}
