package io.spike.nexus.issuer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An issuer from which anyone can get a JWT for any audience.
 *
 * @param ownerClaims claims that identify an organization or project; the first is suggested in errors
 */
record PublicService(String issuer, List<String> ownerClaims) {

  private static final List<PublicService> ALL = List.of(
      new PublicService("https://token.actions.githubusercontent.com", List.of("repository_owner",
          "repository_owner_id", "repository", "repository_id", "enterprise", "enterprise_id", "sub")),
      new PublicService("https://gitlab.com",
          List.of("namespace_path", "namespace_id", "project_path", "project_id", "sub")));

  static Optional<PublicService> of(String issuer) {
    return ALL.stream().filter(service -> service.issuer.equals(issuer)).findFirst();
  }

  /** Whether the issuer's or the role's bound claims exclude strangers. */
  boolean isOwnerBound(Map<String, List<String>> issuerClaims, Map<String, List<String>> roleClaims) {
    return Stream.concat(issuerClaims.entrySet().stream(), roleClaims.entrySet().stream())
        .anyMatch(claim -> ownerClaims.contains(claim.getKey())
            && claim.getValue().stream().allMatch(PublicService::namesOwner));
  }

  /** In each of the claims, the owner ends at the first slash. */
  private static boolean namesOwner(String pattern) {
    return !pattern.split("/", 2)[0].contains("*");
  }
}
