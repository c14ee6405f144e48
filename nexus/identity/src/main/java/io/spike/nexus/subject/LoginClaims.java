package io.spike.nexus.subject;

import io.spike.api.Issuer;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import io.spike.store.policy.IdShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The claims that the JWTs of one person or workload at one issuer are known to have. */
record LoginClaims(IssuerView issuer, Map<String, String> values) {

  static final String ACCOUNT = "sub";
  private static final String EMAIL = "email";
  private static final String NAMESPACE = "/kubernetes.io/namespace";
  private static final String SERVICE_ACCOUNT = "/kubernetes.io/serviceaccount/name";
  private static final Pattern SERVICE_ACCOUNT_SUBJECT = Pattern
      .compile("system:serviceaccount:([a-z0-9-]{1,63}):([a-z0-9.-]{1,253})");
  /** Rejects what comes with an address that was copied from a list or a mail header. */
  private static final Pattern ADDRESS = Pattern
      .compile("[^@:<>,;\"\\p{Z}\\p{C}]+@[\\p{L}\\p{M}\\p{N}._-]*[\\p{L}\\p{M}\\p{N}]");

  static boolean isAddress(String name) {
    return ADDRESS.matcher(name).matches();
  }

  static boolean isServiceAccount(String name) {
    return SERVICE_ACCOUNT_SUBJECT.matcher(name).matches();
  }

  /** Whether the issuer's settings show that it has names of this kind: addresses, or service accounts. */
  static boolean hasNamesLike(IssuerView issuer, String name) {
    return isServiceAccount(name)
        ? issuer.definition().expireAtWarnAfter() || issuer.roles().stream().anyMatch(LoginClaims::isForPods)
        : issuer.namesPeople() || separatesByEmail(issuer);
  }

  static boolean isForPods(RoleView role) {
    return role.dependsOn(NAMESPACE) || role.dependsOn(SERVICE_ACCOUNT);
  }

  /** Whether that cannot be ruled out. A groups claim does not rule out pods, because a JWT may lack it. */
  static boolean mayHaveNamesLike(IssuerView issuer, String name) {
    if (hasNamesLike(issuer, name)) {
      return true;
    }
    Issuer definition = issuer.definition();
    return isServiceAccount(name)
        ? !definition.isAppRole() && !issuer.namesPeople() && issuer.ciService().isEmpty()
            && !definition.audiences().equals(List.of(definition.clientId()))
            && !issuer.roles().stream().allMatch(role -> role.dependsOn(EMAIL))
        : isForPeople(issuer) || issuer.roles().stream().anyMatch(RoleView::hasGroups);
  }

  static boolean isForPeople(IssuerView issuer) {
    return issuer.isForPeople() || issuer.roles().stream().anyMatch(role -> role.dependsOn(EMAIL));
  }

  /** Whether a subject of one issuer may also log in at another. One provider can serve both people and workloads. */
  static boolean mayAlsoUse(IssuerView issuer, String name, IssuerView other) {
    if (!issuer.sharesProviderWith(other)) {
      return false;
    }
    if (isServiceAccount(name)) {
      return mayHaveNamesLike(other, name);
    }
    if (isProject(issuer, name) || CiService.projectOf(name).isPresent()) {
      return other.ciService().equals(issuer.ciService());
    }
    return other.isForPeople()
        || (other.ciService().isEmpty() && !other.roles().stream().allMatch(LoginClaims::isForPods));
  }

  private static boolean separatesByEmail(IssuerView issuer) {
    return issuer.roles().stream().anyMatch(role -> !role.isPrivileged() && role.separatesBy(EMAIL));
  }

  /** For the name in {@code ISSUER:NAME}. An address need not be the issuer's subject. */
  static LoginClaims of(IssuerView issuer, String name) {
    Matcher account = SERVICE_ACCOUNT_SUBJECT.matcher(name);
    if (account.matches()) {
      return new LoginClaims(issuer,
          Map.of(ACCOUNT, name, NAMESPACE, account.group(1), SERVICE_ACCOUNT, account.group(2)));
    }
    if (isProject(issuer, name)) {
      CiService service = issuer.ciService().orElseThrow();
      LoginClaims claims = new LoginClaims(issuer,
          Map.of(service.pathClaim(), name, service.ownerClaim(), name.substring(0, name.lastIndexOf('/'))));
      List<String> numbers = issuer.projectIds(name);
      return numbers.size() == 1 ? claims.with(service.idClaim(), numbers.getFirst()) : claims;
    }
    return isAddress(name) && separatesByEmail(issuer) ? ofEmail(issuer, name) : ofSubject(issuer, name);
  }

  /** Whether the name stands for all jobs of a CI project, whose subjects differ by branch. */
  static boolean isProject(IssuerView issuer, String name) {
    return issuer.ciService().isPresent() && CiService.isProjectPath(name);
  }

  static LoginClaims ofEmail(IssuerView issuer, String address) {
    return new LoginClaims(issuer, Map.of(EMAIL, address));
  }

  static LoginClaims ofSubject(IssuerView issuer, String subject) {
    return new LoginClaims(issuer, Map.of(issuer.subjectClaim(), subject));
  }

  /** As blocks and audit records have it; empty if it is unknown. */
  String subject() {
    return values.getOrDefault(issuer.subjectClaim(), "");
  }

  /** The name under which it would be blocked: its subject or its project; empty if both are unknown. */
  String blockName() {
    return subject().isEmpty()
        ? issuer.ciService().map(service -> values.getOrDefault(service.pathClaim(), "")).orElse("")
        : subject();
  }

  Map<String, List<String>> accounts() {
    return subject().isEmpty() ? Map.of() : issuer.accountsUsing(subject());
  }

  LoginClaims withAccount(String account) {
    return with(ACCOUNT, account);
  }

  /** An address that has changed hands, or that its account has given up, says nothing about who has it now. */
  LoginClaims withOnlyAccount() {
    Map<String, List<String>> accounts = accounts();
    return accounts.entrySet().stream()
        .filter(account -> accounts.size() == 1 && !account.getValue().isEmpty()
            && account.getValue().getLast().equalsIgnoreCase(subject()))
        .map(account -> withAccount(account.getKey())).findFirst().orElse(this);
  }

  private LoginClaims with(String claim, String value) {
    Map<String, String> more = new HashMap<>(values);
    more.put(claim, value);
    return new LoginClaims(issuer, more);
  }

  /** The ID that the role gives to this login and to no other; empty if there is none, or it depends on an unknown claim. */
  Optional<String> ownId(RoleView role) {
    boolean isSeparate = Stream
        .of(Set.of(issuer.subjectClaim()), Set.of(ACCOUNT), Set.of(EMAIL), Set.of(NAMESPACE, SERVICE_ACCOUNT))
        .filter(claims -> !claims.equals(Set.of(NAMESPACE)) && !claims.equals(Set.of(SERVICE_ACCOUNT)))
        .anyMatch(claims -> values.keySet().containsAll(claims)
            && claims.stream().allMatch(claim -> role.separates(claim, values.getOrDefault(claim, ""))));
    return role.idsFor(values).filter(ids -> (isSeparate || separatesProject(role)) && ids.isSingle())
        .map(IdShape::example).filter(role.ids()::contains);
  }

  /** The owner and the last segment of a project make up its path. */
  private boolean separatesProject(RoleView role) {
    Predicate<String> separates = claim -> values.containsKey(claim)
        && role.separates(claim, values.getOrDefault(claim, ""));
    return issuer.ciService()
        .filter(service -> separates.test(service.pathClaim()) || separates.test(service.idClaim())
            || (values.containsKey(service.pathClaim()) && role.buildsIdFrom(service.pathClaim())
                && separates.test(service.ownerClaim())))
        .isPresent();
  }
}
