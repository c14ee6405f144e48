package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is known about an issuer and its logins at one point in the log, without a JWT. */
public final class IssuerView {

  private final TrustedIssuer issuer;
  private final KnownCallers callers;
  private final RoleDirectory roleDirectory;
  private final AccountDirectory accounts;
  private final long upTo;
  private final List<RoleView> roles;

  IssuerView(TrustedIssuer issuer, KnownCallers callers, RoleDirectory roleDirectory, AccountDirectory accounts,
      long upTo) {
    this.issuer = issuer;
    this.callers = callers;
    this.roleDirectory = roleDirectory;
    this.accounts = accounts;
    this.upTo = upTo;
    this.roles = issuer.enabledRoles().stream()
        .flatMap(role -> RoleView.of(this, role, issuer.groupConditions()).stream()).toList();
  }

  public Issuer definition() {
    return issuer.definition();
  }

  public String tenant() {
    return definition().tenant();
  }

  /** One of its subjects, groups or roles. */
  public IssuerScopedName qualify(String name) {
    return new IssuerScopedName(tenant(), definition().name(), name);
  }

  /** The roles that can yield an ID. */
  public List<RoleView> roles() {
    return roles;
  }

  public Optional<RoleView> role(String name) {
    return roles.stream()
        .filter(role -> definition().isAppRole() ? role.name().equalsIgnoreCase(name) : role.name().equals(name))
        .findFirst();
  }

  public String subjectClaim() {
    return IssuerNames.subjectClaimName(definition());
  }

  /** Whether its subjects are the addresses or user names of people. */
  public boolean namesPeople() {
    return AccountDirectory.hasAccounts(definition());
  }

  /** The values of {@code sub} that have logged in with a subject, each with all its subjects in the order of their first use. */
  public Map<String, List<String>> accountsUsing(String subject) {
    return accounts.accountsUsing(definition(), subject);
  }

  /** The other subjects of the accounts that have used this one. */
  public List<String> otherSubjects(String subject) {
    return accounts.otherSubjects(definition(), subject);
  }

  /** Whether people log in through it, under whichever claim. */
  public boolean isForPeople() {
    return ProviderAccounts.isForPeople(definition());
  }

  public Optional<CiService> ciService() {
    return issuer.ciService();
  }

  /** The numbers of the CI projects that have logged in under this path, if a role builds IDs from those. */
  public List<String> projectIds(String path) {
    return accounts.projectIds(definition(), path);
  }

  /** Whether another issuer may accept the same provider's JWTs. Two Kubernetes clusters often have the same {@code iss}. */
  public boolean sharesProviderWith(IssuerView other) {
    Issuer one = definition();
    Issuer two = other.definition();
    if (toString().equals(other.toString()) || one.isAppRole() || two.isAppRole()
        || !one.issuer().equals(two.issuer())) {
      return false;
    }
    return !Collections.disjoint(KeySourceIds.of(one), KeySourceIds.of(two))
        || ((isForPeople() || ciService().isPresent()) && (one.keys().isEmpty() || two.keys().isEmpty()));
  }

  /** Whether a block here also holds at another issuer. */
  public boolean passesBlocksTo(IssuerView other) {
    return ProviderAccounts.reaches(definition(), other.definition());
  }

  /** The subjects that another issuer of the provider has, or would have, for this one; empty if they are unknown. */
  public List<String> subjectsAt(IssuerView other, String subject) {
    return accounts.translate(definition(), subject, other.definition());
  }

  public boolean isBlocked(String subject) {
    return issuer.isVisiblyBlocked(subject);
  }

  /** Whether the subject has the group that a role binds; empty if it binds none, or no login has shown that. */
  public Optional<Boolean> hasGroupFor(RoleView role, String subject) {
    return !issuer.groupConditions().bindsGroup(role.name()) || subject.isEmpty()
        ? Optional.empty()
        : roleDirectory.statuses(qualify(subject), upTo).stream().filter(status -> status.role().equals(role.name()))
            .map(status -> !status.isLost()).findFirst();
  }

  /** A login with this ID, and the groups that were recorded for it. */
  public KnownCallers.RecordedCaller caller(String id, String subject) {
    return callers.ofRecord(SpiffeId.parse(id), qualify(subject).toString(), upTo);
  }

  /** A login with this ID and these groups, as policies name them. */
  public Principal principal(String id, List<String> groups) {
    return callers.principal(SpiffeId.parse(id), qualify(""), groups);
  }

  /** Its name, with its tenant. */
  @Override
  public String toString() {
    return qualify("").qualifiedIssuer();
  }
}
