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
  private final String identities;
  private final String permission;

  PolicyTemplate(String role, String identities, String permission) {
    this.role = role;
    this.identities = identities;
    this.permission = permission;
  }

  /** Its name on the command line. */
  public String word() {
    return "tenant-" + role;
  }

  public static List<String> words() {
    return Arrays.stream(values()).map(PolicyTemplate::word).toList();
  }

  public static Optional<PolicyTemplate> ofWord(String word) {
    return Arrays.stream(values()).filter(template -> template.word().equals(word)).findFirst();
  }

  /** The policy's name for a tenant. */
  public String name(String tenant) {
    return tenant + "-" + role;
  }

  public String spiffeIdPattern(String trustDomain, String tenant) {
    return "^spiffe://" + trustDomain.replace(".", "\\.") + "/tenant/" + tenant + "/" + identities + "$";
  }

  public String pathPattern(String tenant) {
    return "^tenants/" + tenant + "/.*$";
  }

  public String permission() {
    return permission;
  }
}
