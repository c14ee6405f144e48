package io.spike.cli.tenancy;

import io.spike.api.kubernetes.KubernetesNames;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** {@code spike tenant manifests}: prints the Kubernetes objects that isolate a tenant. Works offline. */
public final class TenantManifests implements Verb {

  private static final String PROFILE = "--profile";
  private static final String NAMESPACE = "--namespace";
  private static final String ADMIN_GROUP = "--admin-group";
  private static final String VIEWER_GROUP = "--viewer-group";
  private static final String QUOTA = "--quota";
  private static final String PRIORITY_CLASS = "--priority-class";
  private static final String SPIKE_NAMESPACE = "--spike-namespace";
  private static final String DNS_NAMESPACE = "--dns-namespace";
  private static final String SOLE_TENANT = "--sole-tenant";
  private static final String GATEKEEPER = "--gatekeeper";
  /** The resources that a ResourceQuota accepts without a prefix, except the aliases of requests, such as cpu. */
  private static final Pattern STANDARD_RESOURCE = Pattern
      .compile("(requests|limits)\\.(cpu|memory|ephemeral-storage)|requests\\.storage|(requests\\.)?hugepages-\\w+"
          + "|pods|services(\\.(loadbalancers|nodeports))?|secrets|configmaps|persistentvolumeclaims"
          + "|replicationcontrollers|resourcequotas");
  private static final Pattern FRACTIONAL_RESOURCE = Pattern
      .compile("(requests\\.|limits\\.|hugepages-).*|.*/requests\\.storage");
  private static final Pattern QUANTITY = Pattern.compile("\\d+(\\.\\d+)?([KMGTPE]i|[mkMGTPE])?");

  @Override
  public Command command() {
    return Command.named("manifests", "<name>", """
        Print the Kubernetes manifests that isolate a tenant.
        For each namespace, prints the Namespace with restricted pod security, ResourceQuotas, a LimitRange,
        NetworkPolicies, and roles for the tenant's administrators and viewers. The profile software-as-a-service
        has no roles. Works offline.

        Example:
          spike tenant manifests acme --namespace acme-web --quota requests.cpu=4 | kubectl apply -f -""")
        .with(
            Flag.value("NAME", "the default quota and permissions: " + String.join(", ", TenantProfile.ids()), PROFILE)
                .withChoices(TenantProfile.ids()).withDefault(TenantProfile.ENTERPRISE.id()))
        .with(Flag.value("NAME", "a namespace of the tenant; repeatable (default: <name>)", NAMESPACE).commaSeparated())
        .with(Flag.value("GROUP", "a Kubernetes group that manages workloads; repeatable (default: <name>-admins)",
            ADMIN_GROUP).repeatable())
        .with(Flag.value("GROUP", "a Kubernetes group that views workloads; repeatable (default: <name>-viewers)",
            VIEWER_GROUP).repeatable())
        .with(Flag.value("RESOURCE=QUANTITY", "a quota of each namespace, such as limits.memory=8Gi; repeatable", QUOTA)
            .repeatable())
        .with(Flag.value("NAME", "a PriorityClass that pods may use; repeatable (default: none)", PRIORITY_CLASS)
            .repeatable())
        .with(Flag.value("NAME", "the namespace of the SPIKE release", SPIKE_NAMESPACE).withDefault("spike"))
        .with(Flag.value("NAME", "the namespace of the cluster's DNS pods; openshift-dns on OpenShift", DNS_NAMESPACE)
            .withDefault("kube-system"))
        .with(Flag.toggle("run the pods only on the tenant's own nodes; requires the admission policies", SOLE_TENANT))
        .with(Flag.toggle("with --sole-tenant: also print the tenant's Gatekeeper mutations", GATEKEEPER));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String tenant = requireDnsLabel("the tenant name", parsed.arguments(1, 1).getFirst());
    parsed.rejectDependentsWithout(SOLE_TENANT, GATEKEEPER);
    if (parsed.has(GATEKEEPER) && tenant.length() > GatekeeperMutations.MAX_TENANT_LENGTH)
      throw CommandException
          .usage(GATEKEEPER + " requires a tenant name of at most " + GatekeeperMutations.MAX_TENANT_LENGTH
              + " characters; use a shorter name, or Kyverno.");
    TenantProfile profile = TenantProfile.of(parsed.value(PROFILE, ""));
    String spikeNamespace = requireDnsLabel(SPIKE_NAMESPACE, parsed.value(SPIKE_NAMESPACE, ""));
    String dnsNamespace = requireDnsLabel(DNS_NAMESPACE, parsed.value(DNS_NAMESPACE, ""));
    List<String> admins = groups(parsed, ADMIN_GROUP, profile, tenant + "-admins");
    List<String> viewers = groups(parsed, VIEWER_GROUP, profile, tenant + "-viewers");
    Map<String, String> quota = quota(parsed, profile);
    List<String> priorityClasses = priorityClasses(parsed);
    for (String namespace : namespaces(parsed, tenant, spikeNamespace)) {
      console.out()
          .print(new NamespaceManifests(tenant, namespace, profile, admins, viewers, quota, priorityClasses,
              spikeNamespace, dnsNamespace,
              parsed.has(SOLE_TENANT)).yaml());
    }
    if (parsed.has(GATEKEEPER))
      console.out().print(GatekeeperMutations.yaml(tenant));
    return ExitCode.OK;
  }

  private static List<String> namespaces(ParsedArguments parsed, String tenant, String spikeNamespace)
      throws CommandException {
    List<String> namespaces = parsed.has(NAMESPACE)
        ? parsed.values(NAMESPACE).stream().flatMap(list -> List.of(list.split(",", -1)).stream()).distinct().toList()
        : List.of(tenant);
    for (String namespace : namespaces) {
      requireDnsLabel(NAMESPACE, namespace);
      if (namespace.equals(spikeNamespace))
        throw CommandException.usage("SPIKE runs in the namespace '" + namespace
            + "', and the tenant could take its identities there; choose another with " + NAMESPACE + ".");
      if (namespace.startsWith("kube-") || new Namespace(namespace, Map.of()).isExempt())
        throw CommandException
            .usage("'" + namespace + "' is reserved for system namespaces; choose another with " + NAMESPACE + ".");
    }
    return namespaces;
  }

  private static List<String> groups(ParsedArguments parsed, String flag, TenantProfile profile, String defaultValue)
      throws CommandException {
    if (!parsed.has(flag))
      return List.of(defaultValue);
    if (!profile.hasApiAccess())
      throw CommandException
          .usage(flag + " has no effect with the profile " + profile.id() + ", which grants no API access.");
    for (String group : parsed.values(flag)) {
      if (group.isBlank() || group.chars().anyMatch(Character::isISOControl))
        throw CommandException.usage(flag + " must not be blank or contain control characters.");
      if (RbacInspection.EVERYONE.contains(group))
        throw CommandException.usage(flag + " " + group + " includes other tenants; name a group of this tenant.");
    }
    return parsed.values(flag).stream().distinct().toList();
  }

  private static Map<String, String> quota(ParsedArguments parsed, TenantProfile profile) throws CommandException {
    Map<String, String> quota = profile.quota();
    for (Map.Entry<String, String> limit : parsed.pairs(QUOTA).entrySet()) {
      String resource = limit.getKey();
      if (!STANDARD_RESOURCE.matcher(resource).matches()
          && !(resource.contains("/") && KubernetesNames.isLabelKey(resource)))
        throw CommandException.usage(QUOTA + ": unknown resource '" + resource
            + "'; use a name such as requests.cpu, limits.memory, pods or count/jobs.batch.");
      if (!QUANTITY.matcher(limit.getValue()).matches())
        throw CommandException.usage(
            QUOTA + " " + resource + ": '" + limit.getValue() + "' is not a quantity such as 4, 500m or 8Gi.");
      if (!FRACTIONAL_RESOURCE.matcher(resource).matches() && !limit.getValue().matches("\\d+k?"))
        throw CommandException.usage(QUOTA + " " + resource + ": '" + limit.getValue() + "' is not a whole number.");
      quota.put(resource, limit.getValue());
    }
    return quota;
  }

  private static List<String> priorityClasses(ParsedArguments parsed) throws CommandException {
    for (String name : parsed.values(PRIORITY_CLASS)) {
      // A quota evaluates its scopes as a label selector.
      if (!KubernetesNames.isSubdomain(name) || !KubernetesNames.isLabelValue(name))
        throw CommandException.usage(PRIORITY_CLASS + " '" + name + "' is not valid in a quota: use 1 to 63 lowercase"
            + " letters, digits, hyphens and dots, and start and end with a letter or digit.");
      if (name.startsWith("system-"))
        throw CommandException.usage(
            PRIORITY_CLASS + " " + name + " would let the tenant preempt SPIKE; name a class below that of SPIKE.");
    }
    return parsed.values(PRIORITY_CLASS).stream().distinct().toList();
  }

  private static String requireDnsLabel(String what, String name) throws CommandException {
    if (!KubernetesNames.isDnsLabel(name))
      throw CommandException.usage(what + " '" + name + "' is not valid in Kubernetes: use 1 to 63 lowercase letters,"
          + " digits and hyphens, and start and end with a letter or digit.");
    return name;
  }
}
