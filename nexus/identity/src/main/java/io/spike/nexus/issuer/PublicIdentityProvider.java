package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A shared JWT issuer such as GitHub Actions, from which anyone can get a JWT for any audience. Its roles must bind a
 * claim that excludes the provider's other customers.
 *
 * @param ownerPrefix how a bound value with a wildcard must start to still name one owner
 * @param ownerClaims claims that identify an organization, project or account; the first is suggested in errors
 */
record PublicIdentityProvider(List<String> issuers, Pattern ownerPrefix, List<String> ownerClaims) {

  private static final String GITLAB_GROUPS = "groups_direct";
  private static final Pattern FIRST_SEGMENT = Pattern.compile("[^*/]+/");
  private static final Pattern FIRST_FIELD = Pattern.compile("(organization|account):[^*:]+:");
  private static final Pattern NO_PREFIX = Pattern.compile("(?!)");
  private static final Set<String> PUBLIC_MAIL_DOMAINS = Set.of("gmail.com", "googlemail.com", "outlook.com",
      "hotmail.com",
      "live.com", "developer.gserviceaccount.com", "appspot.gserviceaccount.com");

  private static final List<PublicIdentityProvider> ALL = List.of(
      new PublicIdentityProvider(List.of("https://token.actions.githubusercontent.com"), FIRST_SEGMENT,
          List.of("repository_owner", "repository_owner_id", "repository", "repository_id", "enterprise",
              "enterprise_id", "sub")),
      new PublicIdentityProvider(List.of("https://gitlab.com"), FIRST_SEGMENT,
          List.of("namespace_path", "namespace_id", "project_path", "project_id", "sub", GITLAB_GROUPS)),
      new PublicIdentityProvider(List.of("https://app.terraform.io", "https://app.eu.terraform.io"), FIRST_FIELD,
          List.of("terraform_organization_name", "terraform_organization_id", "terraform_project_id",
              "terraform_workspace_id", "terraform_full_workspace", "sub")),
      new PublicIdentityProvider(List.of("https://agent.buildkite.com"), FIRST_FIELD,
          List.of("organization_slug", "organization_id", "pipeline_id", "cluster_id", "sub")),
      new PublicIdentityProvider(List.of("https://oidc.codefresh.io"), FIRST_FIELD,
          List.of("account_id", "account_name", "pipeline_id", "sub")),
      new PublicIdentityProvider(List.of("https://scalr.io"), FIRST_FIELD,
          List.of("scalr_account_name", "scalr_account_id", "scalr_environment_id", "scalr_workspace_id", "sub")),
      new PublicIdentityProvider(List.of("https://accounts.google.com", "accounts.google.com"), NO_PREFIX,
          List.of("hd", "email", "sub", "/google/compute_engine/project_id", "/google/compute_engine/project_number")),
      // Personal Microsoft accounts.
      new PublicIdentityProvider(List.of("https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0"),
          NO_PREFIX, List.of("sub", "oid", "email")));

  static Stream<String> urls() {
    return ALL.stream().flatMap(service -> service.issuers.stream()).filter(issuer -> issuer.startsWith("https://"));
  }

  /** The issuer's service, if the bound claims of the issuer and the role do not exclude its other customers. */
  static Optional<PublicIdentityProvider> findIfAdmitsOutsiders(Issuer issuer, IssuerRole role) {
    return findIfAdmitsOutsiders(issuer, role, "");
  }

  /**
   * Whether a role relies on a person's GitLab groups. It must reject CI jobs: a job in anyone's project gets a JWT with the
   * groups of the person who started it, for an audience of its choice.
   */
  static boolean isForGitLabPeople(Issuer issuer, IssuerRole role) {
    return JwtClaims.claimName(role.groupsClaim()).equals(GITLAB_GROUPS)
        || (findIfAdmitsOutsiders(issuer, role).isEmpty()
            && findIfAdmitsOutsiders(issuer, role, GITLAB_GROUPS).isPresent());
  }

  private static Optional<PublicIdentityProvider> findIfAdmitsOutsiders(Issuer issuer, IssuerRole role,
      String ignoredClaim) {
    return ALL.stream().filter(service -> service.issuers.contains(issuer.issuer()))
        .filter(
            service -> Stream.concat(issuer.boundClaims().entrySet().stream(), role.boundClaims().entrySet().stream())
                .filter(claim -> !JwtClaims.claimName(claim.getKey()).equals(ignoredClaim))
                .noneMatch(claim -> service.bindsOwner(JwtClaims.claimName(claim.getKey()), claim.getValue())))
        .findFirst();
  }

  /**
   * Whether a role that an earlier version stored must not be used, because an outsider could get the identity of one of
   * its users, or one that has permissions by default.
   */
  static boolean isRoleDisabled(Issuer issuer, IssuerRoleBinding binding) {
    return findIfAdmitsOutsiders(issuer, binding.role())
        .filter(service -> !binding.givesDistinctIdentitiesPer(service.ownerClaims))
        .isPresent();
  }

  /** The cause and the remedy. */
  String advice() {
    return "anyone can get a JWT from " + issuers.getFirst() + "; bind a claim that names your organization without a"
        + " wildcard, such as " + ownerClaims.getFirst() + "=NAME";
  }

  private boolean bindsOwner(String claim, List<String> patterns) {
    return ownerClaims.contains(claim) && patterns.stream().allMatch(pattern -> !pattern.contains("*")
        || (claim.equals("email") ? namesPrivateDomain(pattern) : ownerPrefix.matcher(pattern).lookingAt()));
  }

  private static boolean namesPrivateDomain(String pattern) {
    String domain = pattern.substring(pattern.lastIndexOf('@') + 1);
    return !domain.contains("*") && !PUBLIC_MAIL_DOMAINS.contains(domain);
  }
}
