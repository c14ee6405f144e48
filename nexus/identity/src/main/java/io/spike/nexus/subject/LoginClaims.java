package io.spike.nexus.subject;

import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import io.spike.store.policy.IdShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The claims that the JWTs of one person or workload at one issuer are known to have. */
record LoginClaims(IssuerView issuer, Map<String, String> values) {

  static final String ACCOUNT = "sub";
  private static final String EMAIL = "email";
  private static final String REPOSITORY = "repository";
  private static final String REPOSITORY_OWNER = "repository_owner";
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
        ? issuer.definition().expireAtWarnAfter()
            || issuer.roles().stream().anyMatch(role -> role.dependsOn(NAMESPACE) || role.dependsOn(SERVICE_ACCOUNT))
        : issuer.namesPeople() || separatesByEmail(issuer);
  }

  /** Whether that cannot be ruled out. */
  static boolean mayHaveNamesLike(IssuerView issuer, String name) {
    boolean mayHavePeople = issuer.namesPeople() || !issuer.definition().clientId().isEmpty()
        || issuer.roles().stream().anyMatch(role -> role.hasGroups() || role.dependsOn(EMAIL));
    return hasNamesLike(issuer, name) || (isServiceAccount(name)
        ? !mayHavePeople && !issuer.definition().isAppRole()
            && issuer.roles().stream().noneMatch(role -> role.dependsOn(REPOSITORY) || role.dependsOn(REPOSITORY_OWNER))
        : mayHavePeople);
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
    if (isRepository(issuer, name)) {
      return new LoginClaims(issuer, Map.of(REPOSITORY, name, REPOSITORY_OWNER, name.substring(0, name.indexOf('/'))));
    }
    return isAddress(name) && separatesByEmail(issuer) ? ofEmail(issuer, name) : ofSubject(issuer, name);
  }

  /** Whether the name stands for all jobs of a GitHub repository, whose subjects differ by branch. */
  static boolean isRepository(IssuerView issuer, String name) {
    return name.matches("[\\w.-]+/[\\w.-]+") && issuer.roles().stream().anyMatch(role -> role.dependsOn(REPOSITORY));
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

  Map<String, List<String>> accounts() {
    return subject().isEmpty() ? Map.of() : issuer.accountsUsing(subject());
  }

  LoginClaims withAccount(String account) {
    Map<String, String> more = new HashMap<>(values);
    more.put(ACCOUNT, account);
    return new LoginClaims(issuer, more);
  }

  /** The ID that the role gives to this login and to no other; empty if there is none, or it depends on an unknown claim. */
  Optional<String> ownId(RoleView role) {
    boolean isSeparate = Stream
        .of(Set.of(issuer.subjectClaim()), Set.of(ACCOUNT), Set.of(EMAIL), Set.of(REPOSITORY),
            Set.of(NAMESPACE, SERVICE_ACCOUNT))
        .filter(claims -> !claims.equals(Set.of(NAMESPACE)) && !claims.equals(Set.of(SERVICE_ACCOUNT)))
        .anyMatch(claims -> values.keySet().containsAll(claims)
            && claims.stream().allMatch(claim -> role.separates(claim, values.getOrDefault(claim, ""))));
    // The owner and the last segment of a repository make up its name.
    boolean isOwnRepository = values.containsKey(REPOSITORY) && role.buildsIdFrom(REPOSITORY)
        && role.separates(REPOSITORY_OWNER, values.getOrDefault(REPOSITORY_OWNER, ""));
    return role.idsFor(values).filter(ids -> (isSeparate || isOwnRepository) && ids.isSingle()).map(IdShape::example)
        .filter(role.ids()::contains);
  }
}
