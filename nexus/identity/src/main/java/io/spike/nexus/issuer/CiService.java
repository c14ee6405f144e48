package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A CI service whose jobs belong to a project, such as {@code acme/shop}, and have one subject for each branch. */
public enum CiService {
  /** Since July 2026, the subjects of new repositories have IDs: {@code repo:acme@1/shop@2:ref:...}. */
  GITHUB("https://token.actions.githubusercontent.com", "repo:", "repository", "repository_owner", "repository_id",
      "repository_owner_id"),
  /** A project's path has any number of segments. */
  GITLAB("https://gitlab.com", "project_path:", "project_path", "namespace_path", "project_id", "namespace_id");

  private static final Pattern PROJECT = Pattern.compile("[\\w.-]++(?:/[\\w.-]++)++");
  private static final Pattern NUMERIC_ID = Pattern.compile("@\\d+");

  private final String url;
  private final String subjectPrefix;
  private final String pathClaim;
  private final String ownerClaim;
  private final String idClaim;
  private final String ownerIdClaim;

  CiService(String url, String subjectPrefix, String pathClaim, String ownerClaim, String idClaim,
      String ownerIdClaim) {
    this.url = url;
    this.subjectPrefix = subjectPrefix;
    this.pathClaim = pathClaim;
    this.ownerClaim = ownerClaim;
    this.idClaim = idClaim;
    this.ownerIdClaim = ownerIdClaim;
  }

  /** By the issuer's URL or, for a server of one's own, by the claims that its roles use. */
  static Optional<CiService> of(Issuer issuer) {
    return Stream.of(values()).filter(service -> service.isUsedBy(issuer)).findFirst();
  }

  private boolean isUsedBy(Issuer issuer) {
    List<String> claims = List.of(pathClaim, ownerClaim, idClaim, ownerIdClaim);
    boolean isBound = Stream
        .concat(Stream.of(issuer.boundClaims()), issuer.roles().stream().map(IssuerRole::boundClaims))
        .flatMap(bound -> bound.entrySet().stream())
        .anyMatch(bound -> claims.contains(JwtClaims.claimName(bound.getKey()))
            || bound.getValue().stream().anyMatch(value -> value.startsWith(subjectPrefix)));
    return isBound || (issuer.issuer().equals(url) && !ProviderAccounts.isForPeople(issuer))
        || issuer.roles().stream()
            .anyMatch(role -> Stream.of(pathClaim, idClaim).anyMatch(claim -> usesClaim(role.spiffeId(), claim)));
  }

  private static boolean usesClaim(String template, String claim) {
    return template.replace("{/", "{").replace('|', '}').contains("{" + claim + "}");
  }

  /** The claim with the project's path. */
  public String pathClaim() {
    return pathClaim;
  }

  /** The claim with that path without its last segment. */
  public String ownerClaim() {
    return ownerClaim;
  }

  /** The claim with the project's number. */
  public String idClaim() {
    return idClaim;
  }

  public static boolean isProjectPath(String name) {
    return PROJECT.matcher(name).matches();
  }

  /** The project of a job's subject; empty for any other subject. */
  public static Optional<String> projectOf(String subject) {
    for (CiService service : values()) {
      if (subject.startsWith(service.subjectPrefix)) {
        return Optional.of(NUMERIC_ID.matcher(subject.split(":", 3)[1]).replaceAll(""))
            .filter(CiService::isProjectPath);
      }
    }
    return Optional.empty();
  }

  /** The names that stand for a login's subject: itself and, for a job, its form without IDs and its project. */
  public static List<String> namesOf(String subject) {
    Optional<String> project = projectOf(subject);
    if (project.isEmpty()) {
      return List.of(subject);
    }
    String[] fields = subject.split(":", 3);
    fields[1] = project.get();
    return Stream.of(subject, String.join(":", fields), project.get()).distinct().toList();
  }

  /** Whether one login, as {@code ISSUER:NAME}, stands for a recorded one. Ignores case, as a block does. */
  public static boolean covers(String login, String recorded) {
    int start = recorded.indexOf(':') + 1;
    return login.regionMatches(true, 0, recorded, 0, start)
        && namesOf(recorded.substring(start)).stream().anyMatch(login.substring(start)::equalsIgnoreCase);
  }
}
