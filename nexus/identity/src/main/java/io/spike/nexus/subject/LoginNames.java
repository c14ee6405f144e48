package io.spike.nexus.subject;

import io.spike.api.access.EscapedIds;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the name in {@code ISSUER:NAME} can mean at its issuer. For one request; not thread-safe. */
record LoginNames(IssuerView issuer, RecordedLogins recorded) {
  /** Accepts the spellings of other commands after the issuer, as when one is pasted into a field for the subject. */
  static String normalize(IssuerView issuer, String name) {
    String plain = Stream.of(issuer + ":", issuer.definition().name() + ":").filter(name::startsWith)
        .map(prefix -> name.substring(prefix.length())).findFirst().orElse(name);
    if (LoginClaims.isServiceAccount("system:" + plain)) {
      return "system:" + plain;
    }
    String project = plain.split(":", 3).length == 2 ? CiService.projectOf(plain).orElse("") : plain;
    if (LoginClaims.isProject(issuer, project)) {
      return project;
    }
    return LoginClaims.isAddress(plain) || LoginClaims.isServiceAccount(plain) ? plain : name;
  }

  /** Whether it has logged in under this name, or as a job of this project. */
  boolean isKnown(String name) {
    String login = issuer.qualify(name).toString();
    return !issuer.accountsUsing(name).isEmpty() || recorded.at(issuer).stream()
        .anyMatch(each -> CiService.covers(login, issuer.qualify(each.subject()).toString()));
  }

  /** Whether a role would give it an ID. */
  boolean isAdmitted(String name) {
    LoginClaims claims = LoginClaims.of(issuer, name);
    return issuer.roles().stream().anyMatch(role -> role.idsFor(claims.values()).isPresent());
  }

  /** The other subjects that have logged in with an ID that shows this address or project. */
  List<String> subjectsById(String name) {
    boolean isAddress = LoginClaims.isAddress(name);
    if (!isAddress && !LoginClaims.isProject(issuer, name)) {
      return List.of();
    }
    LoginClaims claims = LoginClaims.of(issuer, name);
    Set<String> own = issuer.roles().stream().filter(_ -> claims.subject().isEmpty())
        .flatMap(role -> claims.ownId(role).stream()).collect(Collectors.toSet());
    return recorded.at(issuer).stream()
        .filter(login -> own.contains(login.id()) || (isAddress && SubjectResolver.hasAddress(login.id(), name)))
        .map(RecordedLogins.Login::subject)
        .filter(subject -> CiService.namesOf(subject).stream().noneMatch(name::equalsIgnoreCase)).distinct().toList();
  }

  /** Whether some logins show no address, neither as their subject nor in their ID. */
  boolean hasOpaqueLogins() {
    return recorded.at(issuer).stream()
        .anyMatch(login -> !login.subject().contains("@") && !EscapedIds.toReadable(login.id()).contains("@"));
  }

  /** Why no login can have this name; empty if one can. */
  Optional<String> findObstacle(String name) {
    return describeForm(name).filter(_ -> !isKnown(name))
        .map(form -> "no login at issuer " + issuer + " can have this name; " + form);
  }

  /** The form of the issuer's names, if this one has another. */
  private Optional<String> describeForm(String name) {
    if (issuer.definition().isAppRole()) {
      return formUnless(issuer.definition().roles().stream().anyMatch(role -> role.name().equalsIgnoreCase(name)),
          "an AppRole login is ISSUER:ROLE, and it has no such role; to end one secret ID, run"
              + " 'spike auth secret-id revoke'");
    }
    String claim = issuer.subjectClaim();
    if (claim.equals("email")) {
      return formUnless(name.contains("@") && !name.contains(":"), "it names logins by their email address");
    }
    if (LoginClaims.isProject(issuer, name)) {
      return Optional.empty();
    }
    boolean isSub = claim.equals(LoginClaims.ACCOUNT);
    if (isSub && !issuer.roles().isEmpty() && issuer.roles().stream().allMatch(LoginClaims::isForPods)) {
      return formUnless(LoginClaims.isServiceAccount(name), "write " + issuer + ":serviceaccount:NAMESPACE:NAME");
    }
    if (isSub && issuer.ciService().isPresent() && !issuer.isForPeople()) {
      return formUnless(name.contains(":") && !LoginClaims.isServiceAccount(name),
          "name a project, as in " + issuer + ":acme/shop, or a job's whole subject");
    }
    boolean isOtherKind = issuer.isForPeople()
        && (LoginClaims.isServiceAccount(name) || (issuer.namesPeople() && CiService.isProjectPath(name)));
    boolean isAddressAmongNumbers = isSub && LoginClaims.isAddress(name) && recorded.isAvailable()
        && recorded.at(issuer).stream().noneMatch(login -> login.subject().contains("@"))
        && LoginClaims.isForPeople(issuer);
    String otherWay = issuer.roles().stream().filter(role -> isAddressAmongNumbers && !role.isPrivileged())
        .flatMap(role -> LoginClaims.of(issuer, name).ownId(role).stream()).map(id -> ", or name its SPIFFE ID, " + id)
        .findFirst().orElse("");
    return formUnless(!isOtherKind && !isAddressAmongNumbers, "it names logins by the claim '" + claim
        + "'; find the subject with 'spike audit query --group-by login'" + otherWay);
  }

  private static Optional<String> formUnless(boolean isValid, String form) {
    return isValid ? Optional.empty() : Optional.of(form);
  }
}
