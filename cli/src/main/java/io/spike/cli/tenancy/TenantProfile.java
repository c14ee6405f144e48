package io.spike.cli.tenancy;

import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The kinds of tenant, each with its default Kubernetes quota and API access. Named like the tenant templates. */
enum TenantProfile {
  /** A semi-trusted team, whose administrators can delegate their permissions. */
  ENTERPRISE(16, 100, 2),
  /** A customer that runs untrusted code through the Kubernetes API. */
  KUBERNETES_AS_A_SERVICE(8, 50, 0),
  /** A customer's instance of an application. The customer has no access to the Kubernetes API. */
  SOFTWARE_AS_A_SERVICE(2, 20, 0);

  private final int cpus;
  private final int pods;
  private final int loadBalancers;

  TenantProfile(int cpus, int pods, int loadBalancers) {
    this.cpus = cpus;
    this.pods = pods;
    this.loadBalancers = loadBalancers;
  }

  static String[] ids() {
    return Arrays.stream(values()).map(TenantProfile::id).toArray(String[]::new);
  }

  static TenantProfile of(String id) throws CommandException {
    return Arrays.stream(values()).filter(profile -> profile.id().equals(id)).findFirst().orElseThrow(
        () -> CommandException.usage("unknown profile '" + id + "'; use one of " + String.join(", ", ids()) + "."));
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean hasApiAccess() {
    return this != SOFTWARE_AS_A_SERVICE;
  }

  /** A new copy of the default quota of one namespace. */
  Map<String, String> quota() {
    Map<String, String> quota = new TreeMap<>();
    quota.put("requests.cpu", Integer.toString(cpus));
    quota.put("limits.cpu", Integer.toString(cpus * 5));
    quota.put("requests.memory", cpus * 2 + "Gi");
    quota.put("limits.memory", cpus * 5 + "Gi");
    quota.put("requests.storage", cpus * 10 + "Gi");
    quota.put("limits.ephemeral-storage", pods * 2 + "Gi");
    for (String objects : new String[]{"pods", "services", "persistentvolumeclaims"}) {
      quota.put(objects, Integer.toString(pods));
    }
    quota.put("secrets", Integer.toString(pods * 10));
    quota.put("configmaps", Integer.toString(pods * 10));
    quota.put("services.loadbalancers", Integer.toString(loadBalancers));
    // Each port of a load balancer also takes a node port.
    quota.put("services.nodeports", Integer.toString(loadBalancers * 2));
    return quota;
  }
}
