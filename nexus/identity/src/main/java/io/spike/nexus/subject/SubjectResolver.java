package io.spike.nexus.subject;

import io.spike.api.AuditGap;
import io.spike.api.access.EscapedIds;
import io.spike.api.text.ShellWord;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a name into all the logins and SPIFFE IDs that it stands for. Blocks, revocations, audit queries and incidents act on
 * the result. For one request; not thread-safe.
 */
public record SubjectResolver(VisibleIssuers issuers, RecordedLogins recorded) {
  /** Throws a 400 for a subject that is not one identity. */
  public ResolvedSubject resolve(String text) throws Failure {
    return resolve(issuers.parse(text));
  }

  /** The same for a parsed name. */
  public ResolvedSubject resolve(SubjectName subject) throws Failure {
    ResolvedSubject found = new ResolvedSubject();
    switch (subject) {
      case SubjectName.Id(SpiffeId id) -> found.add(id);
      case SubjectName.Holder holder -> Stream
          .concat(HolderIds.expected(holder, issuers.trustRoots()).stream(), usedIdsOf(holder).stream())
          .forEach(found::add);
      case SubjectName.AtAnyIssuer(String name) -> addAtAnyIssuer(found, name);
      case SubjectName.Login(IssuerScopedName name) -> addLogin(found, name);
      case SubjectName.LoginRole(IssuerScopedName name) -> addRole(found, name);
      case SubjectName.Group(IssuerScopedName name) -> throw severalIdentities(name.toGrantee());
    }
    if (!recorded.isAvailable() && !(subject instanceof SubjectName.Id)) {
      found.addGap(AuditGap.SUBJECT_UNRESOLVED, "", "the audit index is being built, so logins and certificates that"
          + " only its records show are not included; repeat this later");
    }
    return found;
  }

  /** The ID of a holder's ordinary certificate, and those with built-in roles that have been used. */
  public List<SpiffeId> usedIdsOf(SubjectName.Holder holder) {
    String suffix = holder.id().path().substring(holder.id().path().lastIndexOf('/'));
    Stream<SpiffeId> others = !holder.isPerson()
        ? Stream.empty()
        : recorded.svidsIn(issuers.callerTenant()).filter(id -> id.startsWith("spiffe://") && id.endsWith(suffix))
            .sorted().map(SpiffeId::parse).filter(id -> HolderIds.isRoleOf(holder, id, issuers.trustRoots()));
    return Stream.concat(Stream.of(holder.id()), others).toList();
  }

  private void addRole(ResolvedSubject found, IssuerScopedName name) throws Failure {
    RoleView role = issuers.find(name).flatMap(issuer -> issuer.role(name.name()))
        .orElseThrow(() -> Failure.badRequest("there is no such role now; name the SPIFFE ID that it yielded"));
    if (role.issuer().definition().isAppRole()) {
      found.add(role.issuer().qualify(role.name()), false);
    } else if (role.ids().isSingle()) {
      found.add(SpiffeId.parse(role.ids().example()));
    } else {
      throw severalIdentities(VisibleIssuers.spell(role));
    }
  }

  private static Failure severalIdentities(String subject) {
    return Failure.badRequest("this request is about one identity, and " + subject
        + " has several; name one of them, or see what they all have read with:"
        + " spike access list " + ShellWord.of(subject) + " FOLDER/");
  }

  private void addLogin(ResolvedSubject found, IssuerScopedName login) {
    IssuerView issuer = issuers.find(login).orElse(null);
    if (issuer == null) {
      // The log can name the logins of an issuer that no longer exists.
      found.add(login, false);
      boolean isVisible = issuers.callerTenant().isEmpty() || login.tenant().isEmpty()
          || issuers.callerTenant().equals(login.tenant());
      if (!isVisible || recorded.at(login).isEmpty()) {
        found.addGap(AuditGap.IDENTITY_UNKNOWN, "", "there is no issuer '" + login.qualifiedIssuer()
            + "'; see 'spike auth issuer list', and write a tenant's login as tenants/TENANT/ISSUER:SUBJECT");
      }
      return;
    }
    String name = LoginNames.normalize(issuer, login.name());
    LoginNames names = new LoginNames(issuer, recorded);
    List<String> others = subjectsUnderOtherClaim(issuer, name);
    if (others.isEmpty() || LoginClaims.isProject(issuer, name) || names.isKnown(name)) {
      addWithAliases(found, issuer, name);
      names.findObstacle(name).ifPresent(reason -> refuse(found, reason));
    }
    others.forEach(subject -> addWithAliases(found, issuer, subject));
    if (LoginClaims.isProject(issuer, name) && (!others.isEmpty() || !Set
        .of(LoginClaims.ACCOUNT, issuer.ciService().orElseThrow().pathClaim()).contains(issuer.subjectClaim()))) {
      found.addGap(AuditGap.SUBJECT_UNRESOLVED, issuer.tenant(), "some subjects at issuer " + issuer
          + " do not name this project, so their tokens and records may be missing; name its SPIFFE ID too");
    }
  }

  /** Where an issuer records another claim, the SPIFFE ID or another issuer of its provider can show the address. */
  private List<String> subjectsUnderOtherClaim(IssuerView issuer, String name) {
    Stream<String> ofAccount = issuers.reaching(List.of(issuer.tenant())).stream()
        .filter(other -> !issuer.namesPeople() && other.namesPeople() && other.passesBlocksTo(issuer)
            && LoginClaims.mayAlsoUse(other, name, issuer))
        .flatMap(other -> other.subjectsAt(issuer, name).stream());
    return Stream.concat(new LoginNames(issuer, recorded).subjectsById(name).stream(), ofAccount)
        .filter(subject -> !subject.equalsIgnoreCase(name)).distinct().toList();
  }

  private static void refuse(ResolvedSubject found, String reason) {
    found.setObstacle(reason);
    found.addGap(AuditGap.IDENTITY_UNKNOWN, "", reason);
  }

  /** With its account's other addresses, and its logins at the provider's other issuers, as far as a block reaches. */
  private void addWithAliases(ResolvedSubject found, IssuerView issuer, String name) {
    if (!found.add(issuer.qualify(name), false)) {
      return;
    }
    issuer.otherSubjects(name).forEach(other -> found.add(issuer.qualify(other), true));
    boolean isProject = LoginClaims.isProject(issuer, name);
    if (!isProject && !issuer.isForPeople()) {
      return;
    }
    boolean isSystem = issuer.tenant().isEmpty();
    for (IssuerView other : issuers.reaching(isSystem ? issuers.tenants() : List.of(issuer.tenant()))) {
      if ((isSystem || !other.tenant().isEmpty()) && LoginClaims.mayAlsoUse(issuer, name, other)) {
        LoginNames there = new LoginNames(other, recorded);
        boolean inherits = !isProject && issuer.passesBlocksTo(other) && !issuers.isForeign(issuer.tenant());
        // A tenant must not learn a name that has not logged in there. A shared ID's records show only its last subject.
        (isProject ? List.of(name) : issuer.subjectsAt(other, name)).stream()
            .filter(subject -> isProject
                ? there.isAdmitted(name)
                : there.isKnown(subject)
                    || (inherits && !subject.contains("@") && there.isAdmitted(subject) && there.hasOpaqueLogins()))
            .forEach(subject -> found.add(other.qualify(subject), inherits));
      }
    }
    if (isSystem) {
      addSealedTenants(found);
    }
  }

  private void addSealedTenants(ResolvedSubject found) {
    issuers.sealedTenants().forEach(tenant -> found.addGap(AuditGap.TENANT_SEALED, tenant,
        "tenant " + tenant + " is sealed, so logins at its issuers are not included; repeat this once it is unsealed"));
  }

  private void addAtAnyIssuer(ResolvedSubject found, String name) {
    found.setNameAtAnyIssuer(name);
    List<IssuerView> all = issuers.reaching(issuers.tenants()).stream()
        .filter(issuer -> !issuer.definition().isAppRole()).toList();
    if (LoginClaims.isServiceAccount(name)) {
      addServiceAccount(found, all, name);
    } else {
      addAddress(found, all, name);
    }
    addSealedTenants(found);
    if (found.logins().isEmpty()) {
      found.setObstacle("no issuer is known to admit " + name
          + "; check its spelling, or name a login as ISSUER:SUBJECT or a SPIFFE ID");
    }
  }

  private void addAddress(ResolvedSubject found, List<IssuerView> all, String address) {
    for (IssuerView issuer : all) {
      LoginNames names = new LoginNames(issuer, recorded);
      if (names.isKnown(address) || (issuer.namesPeople() && isOwn(issuer) && names.isAdmitted(address))) {
        addWithAliases(found, issuer, address);
      }
      names.subjectsById(address).forEach(subject -> addWithAliases(found, issuer, subject));
    }
    for (IssuerView issuer : all) {
      LoginNames names = new LoginNames(issuer, recorded);
      if (LoginClaims.isForPeople(issuer) && names.isAdmitted(address)
          && found.logins().stream().map(ResolvedSubject.Login::name).noneMatch(
              login -> login.equals(issuer.qualify(login.name()))
                  && (!login.name().equalsIgnoreCase(address) || names.isKnown(address)))
          && (isOwn(issuer) || issuers.reaching(List.of()).stream().anyMatch(issuer::sharesProviderWith))) {
        String cause = "issuer " + issuer + " records logins by the claim '" + issuer.subjectClaim() + "', so ";
        if (names.hasOpaqueLogins()) {
          found.addGap(AuditGap.SUBJECT_UNRESOLVED, issuer.tenant(),
              cause + "it is unknown whether one is this person's; name it as " + issuer + ":SUBJECT");
        } else if (!issuer.namesPeople() && !inheritsBlock(found, issuer)) {
          found.addGapInFutureLogins(issuer.tenant(),
              cause + "a first login there is not covered; name it as " + issuer + ":SUBJECT, or by its SPIFFE ID");
        }
      }
    }
  }

  private boolean inheritsBlock(ResolvedSubject found, IssuerView target) {
    return found.logins().stream().flatMap(login -> issuers.find(login.name()).stream())
        .anyMatch(source -> source.namesPeople() && source.passesBlocksTo(target));
  }

  private boolean isOwn(IssuerView issuer) {
    return issuer.tenant().isEmpty() || issuer.tenant().equals(issuers.callerTenant());
  }

  /** A pod can also have an SVID with the ID that its login gets. */
  private void addServiceAccount(ResolvedSubject found, List<IssuerView> all, String name) {
    List<IssuerView> clusters = all.stream().filter(issuer -> new LoginNames(issuer, recorded).isKnown(name)
        || (LoginClaims.hasNamesLike(issuer, name) && new LoginNames(issuer, recorded).isAdmitted(name))).toList();
    for (IssuerView issuer : all) {
      if (clusters.contains(issuer) || (LoginClaims.mayHaveNamesLike(issuer, name)
          && new LoginNames(issuer, recorded).isAdmitted(name)
          && clusters.stream().anyMatch(issuer::sharesProviderWith))) {
        found.add(issuer.qualify(name), false);
        issuer.roles().stream().flatMap(role -> LoginClaims.of(issuer, name).ownId(role).stream())
            .filter(id -> recorded.svidsIn(issuers.callerTenant()).anyMatch(id::equals)).map(SpiffeId::parse)
            .forEach(found::add);
      }
    }
    if (!clusters.stream().skip(1).allMatch(other -> other.sharesProviderWith(clusters.getFirst()))) {
      found.setObstacle("several Kubernetes clusters can have this service account; write one of these: "
          + clusters.stream().limit(20).map(issuer -> issuer.qualify(name).toString())
              .collect(Collectors.joining(", ")));
    }
  }

  /** Whether a segment of a SPIFFE ID is this address, in any letter case. */
  public static boolean hasAddress(String id, String address) {
    return address.contains("@") && (EscapedIds.toReadable(id) + "/").toLowerCase(Locale.ROOT)
        .contains("/" + address.toLowerCase(Locale.ROOT) + "/");
  }
}
