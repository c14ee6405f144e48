package io.spike.cli.policy;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Common policies for identities of the form {@code spiffe://<trust domain>/tenant/<name>/...}. Each covers only one
 * tenant's paths.
 */
public enum PolicyTemplate {
  /** Workloads can read secrets. */
  TENANT_WORKLOAD_READ("workload-read", "workload/.*", "read"),
  /** Workloads can write secrets. */
  TENANT_WORKLOAD_WRITE("workload-write", "workload/.*", "write"),
  /** One workload has full access to the tenant's secrets. */
  TENANT_ADMIN("admin", "admin", "super");

  private final String role;
  /** Matches the rest of the SPIFFE ID, after the tenant's name. */
  private final String idPathPattern;
  private final String permission;

  PolicyTemplate(String role, String idPathPattern, String permission) {
    this.role = role;
    this.idPathPattern = idPathPattern;
    this.permission = permission;
  }

  /** Its name on the command line. */
  public String cliName() {
    return "tenant-" + role;
  }

  public static List<String> cliNames() {
    return Arrays.stream(values()).map(PolicyTemplate::cliName).toList();
  }

  public static Optional<PolicyTemplate> fromCliName(String requestedName) {
    return Arrays.stream(values()).filter(template -> template.cliName().equals(requestedName)).findFirst();
  }

  /** The policy's name for a tenant. */
  public String policyName(String tenant) {
    return tenant + "-" + role;
  }

  public String spiffeIdPattern(String trustDomain, String tenant) {
    return "^spiffe://" + trustDomain.replace(".", "\\.") + "/tenant/" + tenant + "/" + idPathPattern + "$";
  }

  public String pathPattern(String tenant) {
    return "^tenants/" + tenant + "/.*$";
  }

  public String permission() {
    return permission;
  }
}
