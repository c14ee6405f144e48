package io.spike.cli.auth;

import io.spike.cli.CommandException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Defaults for well-known issuers. */
enum Preset {
  /** Projected service account tokens. */
  KUBERNETES("https://kubernetes.default.svc.cluster.local",
      "/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}", "/kubernetes.io/namespace"),
  /** GitHub Actions. */
  GITHUB("https://token.actions.githubusercontent.com", "/{repository_owner}/{repository|basename}",
      "repository_owner", "repository_owner_id", "repository", "repository_id"),
  /** GitLab CI. A project's path has any number of segments, so its ID identifies it. */
  GITLAB("https://gitlab.com", "/project/{project_id}", "namespace_path", "namespace_id", "project_path",
      "project_id");

  private final String issuer;
  private final String path;
  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> ownerClaims;

  Preset(String issuer, String path, String... ownerClaims) {
    this.issuer = issuer;
    this.path = path;
    this.ownerClaims = List.of(ownerClaims);
  }

  static String[] names() {
    return Arrays.stream(values()).map(Preset::toString).toArray(String[]::new);
  }

  static Preset named(String name) throws CommandException {
    return Arrays.stream(values()).filter(preset -> preset.toString().equals(name)).findFirst().orElseThrow(
        () -> CommandException.usage("unknown preset '" + name + "'; use " + String.join(", ", names()) + "."));
  }

  String issuer() {
    return issuer;
  }

  /** Includes the issuer's name, so that two clusters with the same namespaces yield different IDs. */
  String spiffeId(String tenant, String name) {
    return (tenant.isEmpty() ? "" : "/tenant/" + tenant) + "/workload/" + name + path;
  }

  /** Throws if strangers could log in: anyone can get a JWT from a public CI service, and a tenant is not a whole cluster. */
  void requireOwner(String tenant, Map<String, List<String>> claims) throws CommandException {
    boolean bound = claims.entrySet().stream()
        .anyMatch(claim -> (ownerClaims.contains(claim.getKey()) || claim.getKey().equals("sub"))
            && claim.getValue().stream().noneMatch(value -> value.startsWith("*")));
    if (!bound && (this != KUBERNETES || !tenant.isEmpty()))
      throw CommandException.usage((this == KUBERNETES
          ? "every pod of the cluster could log in to the tenant"
          : "every project on " + issuer + " could log in") + "; add " + IssuerFlags.BOUND_CLAIM + " "
          + ownerClaims.getFirst() + "=NAME.");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
