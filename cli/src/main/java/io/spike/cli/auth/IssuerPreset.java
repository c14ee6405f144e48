package io.spike.cli.auth;

import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The default URL and SPIFFE ID template of well-known JWT issuers, for {@code spike auth issuer create --preset}. */
enum IssuerPreset {
  /** Projected service account tokens. */
  KUBERNETES("https://kubernetes.default.svc.cluster.local",
      "/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}"),
  /** GitHub Actions. */
  GITHUB("https://token.actions.githubusercontent.com", "/{repository_owner}/{repository|basename}"),
  /** GitLab CI. A project's path has any number of segments, so its ID identifies it. */
  GITLAB("https://gitlab.com", "/project/{project_id}");

  private final String issuer;
  private final String spiffeIdPathTemplate;

  IssuerPreset(String issuer, String spiffeIdPathTemplate) {
    this.issuer = issuer;
    this.spiffeIdPathTemplate = spiffeIdPathTemplate;
  }

  static String[] names() {
    return Arrays.stream(values()).map(IssuerPreset::toString).toArray(String[]::new);
  }

  static IssuerPreset named(String name) throws CommandException {
    return Arrays.stream(values()).filter(preset -> preset.toString().equals(name)).findFirst().orElseThrow(
        () -> CommandException.usage("unknown preset '" + name + "'; use " + String.join(", ", names()) + "."));
  }

  String issuer() {
    return issuer;
  }

  /** Includes the issuer's name, so that two clusters with the same namespaces yield different IDs. */
  String spiffeId(String tenant, String name) {
    return (tenant.isEmpty() ? "" : "/tenant/" + tenant) + "/workload/" + name + spiffeIdPathTemplate;
  }

  /**
   * Requires a tenant's Kubernetes issuer to bind a claim, such as the namespace. Policy templates grant access to all
   * of a tenant's workloads, which should not include every pod by accident.
   */
  void requireBoundClaim(String tenant, Map<String, List<String>> claims) throws CommandException {
    if (this == KUBERNETES && !tenant.isEmpty() && claims.isEmpty())
      throw CommandException.usage("every pod of the cluster could log in to the tenant; add " + IssuerFlags.BOUND_CLAIM
          + " /kubernetes.io/namespace=NAME to allow one namespace, or use * as NAME to allow all.");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
