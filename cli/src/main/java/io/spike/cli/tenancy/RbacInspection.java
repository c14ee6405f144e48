package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the Kubernetes RoleBindings and ClusterRoleBindings that break tenant isolation. A tenant's subjects are the
 * service accounts of its namespaces, and the users and groups that are bound in them.
 */
final class RbacInspection {

  /** The subjects that include every tenant. */
  static final Set<String> EVERYONE = Set.of("system:authenticated", "system:unauthenticated", "system:anonymous",
      "system:serviceaccounts");

  private static final String RBAC = "rbac.authorization.k8s.io";
  private static final Set<String> READS = Set.of("get", "list", "watch");
  private static final Set<String> WRITES = Set.of("create", "update", "patch", "delete", "deletecollection");
  private static final Set<String> SELF_REVIEWS = Set.of("selfsubjectaccessreviews", "selfsubjectrulesreviews",
      "selfsubjectreviews");
  /** Cluster-scoped resources that say nothing about any tenant. */
  private static final Set<String> PUBLIC_RESOURCES = Set.of("storageclasses", "ingressclasses", "priorityclasses",
      "runtimeclasses", "clustertrustbundles");

  /** What a role permits. */
  private enum Access {
    /** API discovery and the like, which Kubernetes grants to everyone. */
    PUBLIC, READ,
    /** Reading Secrets, or running commands in pods. */
    CREDENTIALS, WRITE,
    /** Changes to the objects that isolate a namespace. */
    ISOLATION
  }

  /** @param binding {@code NAMESPACE/NAME}, or the name of a ClusterRoleBinding */
  private record Grant(String binding, Namespace namespace, Access access) {}

  /** @param homeNamespace the namespace of a service account or of a group of them; otherwise empty */
  private record Subject(String kind, String name, String homeNamespace) {

    static Subject of(KubeObject subject, String bindingNamespace) {
      String name = subject.text("name");
      if (subject.text("kind").equals("ServiceAccount")) {
        String homeNamespace = subject.text("namespace").isEmpty() ? bindingNamespace : subject.text("namespace");
        return new Subject("ServiceAccount", homeNamespace + "/" + name, homeNamespace);
      }
      String[] parts = name.split(":", -1);
      boolean isServiceAccount = name.startsWith("system:serviceaccount:")
          || name.startsWith("system:serviceaccounts:");
      return new Subject(subject.text("kind"), name, isServiceAccount ? parts[2] : "");
    }

    String label() {
      return kind + " " + name;
    }
  }

  private final Namespaces namespaces;
  private final SpikePods spikePods;
  private final Map<String, Access> roles = new HashMap<>();
  private final Map<Subject, List<Grant>> grants = new TreeMap<>(Comparator.comparing(Subject::label));
  private final List<String> bindingsToEveryone = new ArrayList<>();
  private final List<String> bindingsAcrossTenants = new ArrayList<>();
  private final List<String> bindingsOutsideTenant = new ArrayList<>();
  private final List<String> bindingsThatChangeIsolation = new ArrayList<>();
  private final List<String> bindingsThatControlSpike = new ArrayList<>();

  /** @param operators users and groups that belong to no tenant, wherever they are bound */
  RbacInspection(Kubectl kubectl, Namespaces namespaces, SpikePods spikePods, Set<String> operators)
      throws CommandException {
    this.spikePods = spikePods;
    this.namespaces = namespaces;
    kubectl.forEach("roles." + RBAC + ",clusterroles." + RBAC, role -> roles.put(role.qualifiedName(), access(role)));
    kubectl.forEach("rolebindings." + RBAC + ",clusterrolebindings." + RBAC, this::add);
    grants.forEach((subject, granted) -> {
      if (EVERYONE.contains(subject.name)) {
        report(bindingsToEveryone, subject, granted, _ -> true);
      } else if (!subject.homeNamespace.isEmpty()
          || !(operators.contains(subject.name) || subject.name.startsWith("system:"))) {
        inspect(subject, granted);
      }
    });
  }

  List<String> bindingsToEveryone() {
    return bindingsToEveryone;
  }

  List<String> bindingsAcrossTenants() {
    return bindingsAcrossTenants;
  }

  /** Tenants' subjects with access to the whole cluster, or to a namespace of no tenant. */
  List<String> bindingsOutsideTenant() {
    return bindingsOutsideTenant;
  }

  List<String> bindingsThatChangeIsolation() {
    return bindingsThatChangeIsolation;
  }

  /** Tenants' subjects that can take SPIKE's identities, because Nexus or Keeper runs in a tenant's namespace. */
  List<String> bindingsThatControlSpike() {
    return bindingsThatControlSpike;
  }

  private void add(KubeObject binding) {
    String scope = binding.text("roleRef", "kind").equals("Role") ? binding.namespace() + "/" : "";
    // A binding to a missing role takes effect as soon as the role is created.
    Access access = roles.getOrDefault(scope + binding.text("roleRef", "name"), Access.WRITE);
    if (access == Access.PUBLIC || (access == Access.READ && binding.namespace().equals("kube-public")))
      return;
    Grant grant = new Grant(binding.qualifiedName(), namespaces.get(binding.namespace()), access);
    for (KubeObject subject : binding.list("subjects")) {
      grants.computeIfAbsent(Subject.of(subject, binding.namespace()), _ -> new ArrayList<>()).add(grant);
    }
  }

  private void inspect(Subject subject, List<Grant> granted) {
    Set<String> tenants = granted.stream().map(Grant::namespace).filter(Namespace::hasTenant).map(Namespace::tenant)
        .collect(Collectors.toCollection(TreeSet::new));
    Namespace homeNamespace = namespaces.get(subject.homeNamespace);
    // Service accounts outside tenants' namespaces are the platform's controllers, such as the sync controller.
    if (subject.homeNamespace.isEmpty() ? tenants.isEmpty() : !homeNamespace.hasTenant())
      return;
    // Nothing says which tenant a user or group belongs to, so all of its bindings are listed.
    if (homeNamespace.hasTenant() || tenants.size() > 1)
      report(bindingsAcrossTenants, subject, granted,
          grant -> grant.namespace.hasTenant() && !grant.namespace.tenant().equals(homeNamespace.tenant()));
    report(bindingsOutsideTenant, subject, granted, grant -> !grant.namespace.hasTenant());
    report(bindingsThatChangeIsolation, subject, granted,
        grant -> grant.namespace.hasTenant() && grant.access == Access.ISOLATION);
    report(bindingsThatControlSpike, subject, granted,
        grant -> grant.namespace.hasTenant() && spikePods.hasPodIn(grant.namespace) && grant.access != Access.READ);
  }

  private static void report(List<String> findings, Subject subject, List<Grant> granted,
      Predicate<Grant> isViolation) {
    List<String> bindings = granted.stream().filter(isViolation).map(Grant::binding).toList();
    if (!bindings.isEmpty())
      findings.add(subject.label() + " through " + String.join(" and ", bindings));
  }

  private static Access access(KubeObject role) {
    Access least = role.has("aggregationRule") ? Access.READ : Access.PUBLIC;
    return role.list("rules").stream().map(RbacInspection::accessOfRule).reduce(least,
        (a, b) -> a.compareTo(b) > 0 ? a : b);
  }

  private static Access accessOfRule(KubeObject rule) {
    if (permits(rule, "", Set.of("namespaces", "resourcequotas", "limitranges"), WRITES)
        || permits(rule, "networking.k8s.io", Set.of("networkpolicies"), WRITES)
        || permits(rule, RBAC, Set.of("roles", "clusterroles"), Set.of("bind", "escalate")))
      return Access.ISOLATION;
    boolean readOnly = READS.containsAll(rule.texts("verbs"));
    boolean isPublic = rule.texts("resources").stream()
        .allMatch(resource -> SELF_REVIEWS.contains(resource) || (readOnly && PUBLIC_RESOURCES.contains(resource)));
    if (isPublic && !rule.texts("nonResourceURLs").contains("*"))
      return Access.PUBLIC;
    if (!readOnly)
      return Access.WRITE;
    return permits(rule, "", Set.of("secrets", "pods/exec"), READS) ? Access.CREDENTIALS : Access.READ;
  }

  private static boolean permits(KubeObject rule, String group, Set<String> resources, Set<String> verbs) {
    return includes(rule.texts("apiGroups"), Set.of(group)) && includes(rule.texts("resources"), resources)
        && includes(rule.texts("verbs"), verbs);
  }

  private static boolean includes(List<String> granted, Set<String> any) {
    return granted.contains("*") || !Collections.disjoint(granted, any);
  }
}
