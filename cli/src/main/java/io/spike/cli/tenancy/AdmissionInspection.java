package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that the Gatekeeper or Kyverno admission policies from deploy/policies are installed and enforced. It looks
 * for them by name and does not compare their rules. A sole tenant is one whose pods must run on its own nodes.
 */
final class AdmissionInspection {

  private static final List<String> VALIDATIONS = List.of("tenant-nodes", "tenant-scheduler", "tenant-tolerations");
  private static final String ASSIGN = "assign.mutations.gatekeeper.sh";
  private static final String VALIDATING_POLICIES = "validatingpolicies.policies.kyverno.io";
  private static final String MUTATING_POLICIES = "mutatingpolicies.policies.kyverno.io";

  private final Kubectl kubectl;
  private final List<String> soleTenants;
  /** The installed ones of the custom resource types above. */
  private final List<String> installedTypes;
  private final Set<String> failClosedWebhooks = new HashSet<>();

  private AdmissionInspection(Kubectl kubectl, Namespaces namespaces) throws CommandException {
    this.kubectl = kubectl;
    soleTenants = namespaces.tenantNamespaces().stream().filter(Namespace::isSoleTenant).map(Namespace::tenant)
        .distinct()
        .toList();
    installedTypes = kubectl.existingNames("customresourcedefinitions.apiextensions.k8s.io",
        Stream.concat(Stream.of(ASSIGN, VALIDATING_POLICIES, MUTATING_POLICIES),
            VALIDATIONS.stream().map(AdmissionInspection::constraintType)).toList());
    kubectl.forEach("validatingwebhookconfigurations.admissionregistration.k8s.io",
        configuration -> configuration.list("webhooks").stream()
            .filter(webhook -> webhook.text("failurePolicy").equals("Fail"))
            .forEach(webhook -> failClosedWebhooks.add(webhook.text("name"))));
  }

  /** One engine is enough. If both are installed, describes the one that lacks less. */
  static List<String> findViolations(Kubectl kubectl, Namespaces namespaces) throws CommandException {
    AdmissionInspection inspection = new AdmissionInspection(kubectl, namespaces);
    List<List<String>> violationsByEngine = new ArrayList<>();
    if (inspection.installedTypes.stream().anyMatch(type -> type.endsWith(".gatekeeper.sh")))
      violationsByEngine.add(inspection.gatekeeperViolations());
    if (inspection.installedTypes.contains(VALIDATING_POLICIES))
      violationsByEngine.add(inspection.kyvernoViolations());
    List<String> violations = new ArrayList<>(violationsByEngine.stream().min(Comparator.comparingInt(List::size))
        .orElse(List.of("neither Gatekeeper nor Kyverno is installed")));
    namespaces.tenantNamespaces().stream().filter(Namespace::isExempt)
        .forEach(namespace -> violations.add("namespace " + namespace.name() + " is exempt"));
    return violations;
  }

  private List<String> gatekeeperViolations() throws CommandException {
    List<String> violations = new ArrayList<>();
    for (String name : VALIDATIONS) {
      if (matchingNames(constraintType(name), constraint -> Set.of("", "deny")
          .contains(constraint.text("spec", "enforcementAction"))).isEmpty())
        violations.add("Gatekeeper constraint " + name + " is not enforced");
    }
    Set<String> mutations = matchingNames(ASSIGN, _ -> true);
    soleTenants.stream().filter(tenant -> !mutations.containsAll(GatekeeperMutations.names(tenant)))
        .forEach(tenant -> violations.add("Gatekeeper has no mutations for " + tenant));
    if (!failClosedWebhooks.contains("validation.gatekeeper.sh"))
      violations.add("Gatekeeper's webhook is missing or fails open");
    return violations;
  }

  private List<String> kyvernoViolations() throws CommandException {
    List<String> violations = new ArrayList<>();
    Set<String> enforced = matchingNames(VALIDATING_POLICIES,
        policy -> policy.texts("spec", "validationActions").contains("Deny")
            && !policy.text("spec", "failurePolicy").equals("Ignore")
            && !policy.text("spec", "evaluation", "admission", "enabled").equals("false"));
    VALIDATIONS.stream().filter(name -> !enforced.contains(name))
        .forEach(name -> violations.add("Kyverno policy " + name + " is not enforced"));
    if (!soleTenants.isEmpty() && !matchingNames(MUTATING_POLICIES, _ -> true).contains("tenant-placement"))
      violations.add("Kyverno policy tenant-placement is missing");
    if (failClosedWebhooks.stream().noneMatch(name -> name.startsWith("vpol.validate.kyverno.svc")))
      violations.add("Kyverno's webhook is missing or fails open");
    return violations;
  }

  private Set<String> matchingNames(String type, Predicate<KubeObject> filter) throws CommandException {
    Set<String> names = new HashSet<>();
    if (installedTypes.contains(type)) {
      kubectl.forEach(type, object -> {
        if (filter.test(object))
          names.add(object.name());
      });
    }
    return names;
  }

  private static String constraintType(String validation) {
    return "spike" + validation.replace("-", "") + ".constraints.gatekeeper.sh";
  }
}
