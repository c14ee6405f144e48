package io.spike.nexus.subject;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.issuer.RoleView;
import io.spike.nexus.subject.SubjectIdentity.Relation;
import io.spike.store.policy.IdShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds every ID, group and role with which a subject may authenticate. {@link GranteeResolver} must never include anyone else, whereas this
 * class must never leave the subject out, so it keeps what is doubtful and marks it. For one request; not thread-safe.
 */
public final class SubjectIdentities {

  private final VisibleIssuers issuers;
  private final RecordedLogins recorded;

  public SubjectIdentities(VisibleIssuers issuers, RecordedLogins recorded) {
    this.issuers = issuers;
    this.recorded = recorded;
  }

  /**
   * Empty if no issuer has the subject.
   *
   * @param tenants whose issuers to search for a name without an issuer, besides the system issuers
   */
  public List<SubjectIdentity> of(SubjectName subject, Collection<String> tenants) {
    List<SubjectIdentity> found = new ArrayList<>(ofName(subject, tenants).toList());
    found.addAll(found.stream().filter(identity -> mayHaveSvid(subject, identity, tenants))
        .map(identity -> SubjectIdentity.of(issuers.holderOf(identity.principal().credential().id()), false)
            .doubted("the subject may also have an SVID with its ID"))
        .toList());
    tenants.stream().flatMap(tenant -> issuers.findNamesake(subject, tenant).stream())
        .flatMap(namesake -> ofName(namesake, tenants))
        .forEach(identity -> found.add(identity.doubted("the tenant has an issuer of the same name")));
    return found.stream().map(identity -> identity.ids().isSingle() && issuers.isIdBlocked(identity.ids().example())
        ? identity.withBlockedId()
        : identity).toList();
  }

  /** No block of a login and no closed tenant stops an SVID. Pods often have one, and people seldom. */
  private boolean mayHaveSvid(SubjectName subject, SubjectIdentity identity, Collection<String> tenants) {
    return identity.relation() == Relation.OWN && identity.ids().isSingle() && identity.role() != null
        && !(subject instanceof SubjectName.Id || subject instanceof SubjectName.Holder)
        && ((subject instanceof SubjectName.AtAnyIssuer(String name) && LoginClaims.isServiceAccount(name))
            || recorded.hasUsedSvid(identity.ids().example(), tenants));
  }

  private Stream<SubjectIdentity> ofName(SubjectName subject, Collection<String> tenants) {
    return switch (subject) {
      case SubjectName.Id(SpiffeId id) -> ofId(id);
      case SubjectName.Holder holder ->
        new SubjectResolver(issuers, recorded).usedIdsOf(holder).stream().flatMap(this::ofId);
      case SubjectName.AtAnyIssuer(String name) -> issuers.reaching(tenants).stream()
          .flatMap(issuer -> Stream.concat(atIssuer(issuer, name), ofAccountElsewhere(issuer, name, tenants)));
      case SubjectName.Login(IssuerScopedName name) -> issuers.find(name).stream().flatMap(issuer -> {
        String plain = LoginNames.normalize(issuer, name.name());
        return Stream.concat(ofLogin(issuer, plain), atOtherIssuers(issuer, plain, tenants, _ -> true));
      });
      case SubjectName.Group(IssuerScopedName name) ->
        issuers.find(name).stream().flatMap(issuer -> ofGroup(issuer, name));
      case SubjectName.LoginRole(IssuerScopedName name) ->
        issuers.find(name).flatMap(issuer -> issuer.role(name.name())).stream()
            .flatMap(role -> Stream.concat(Stream.of(ofRole(role)), inOtherRoles(role)));
    };
  }

  /** A JWT can be presented to every role of its issuer. */
  private Stream<SubjectIdentity> inOtherRoles(RoleView role) {
    return role.issuer().roles().stream()
        .filter(other -> !other.equals(role) && !role.issuer().definition().isAppRole())
        .flatMap(other -> other.idsFor(role.fixedClaims()).stream().map(ids -> through(other, Relation.SHARED, ids, "",
            "those who log in with this role may also use " + issuers.describe(other))));
  }

  /** An issuer that records only account numbers has the person whose number another issuer knows. */
  private Stream<SubjectIdentity> ofAccountElsewhere(IssuerView issuer, String address, Collection<String> tenants) {
    return issuer.accountsUsing(address).isEmpty()
        ? Stream.empty()
        : atOtherIssuers(issuer, address, tenants, other -> !other.namesPeople());
  }

  /** The same person, project or pod at the other issuers of its provider. */
  private Stream<SubjectIdentity> atOtherIssuers(IssuerView issuer, String name, Collection<String> tenants,
      Predicate<IssuerView> selection) {
    LoginClaims known = LoginClaims.of(issuer, name).withOnlyAccount();
    return issuers.reaching(tenants).stream().filter(selection)
        .filter(other -> LoginClaims.mayAlsoUse(issuer, name, other)).flatMap(other -> {
          List<String> names = LoginClaims.isProject(issuer, name) || LoginClaims.isServiceAccount(name)
              ? List.of(name)
              : issuer.subjectsAt(other, name);
          String account = known.values().get(LoginClaims.ACCOUNT);
          Stream<SubjectIdentity> found = names.isEmpty()
              ? ofClaims(new LoginClaims(other, known.values()), "")
              : names.stream().flatMap(each -> account != null && other.namesPeople()
                  && other.accountsUsing(each).isEmpty()
                      ? ofClaims(LoginClaims.ofSubject(other, each).withAccount(account), "")
                      : ofLogin(other, each));
          return issuer.passesBlocksTo(other) || other.passesBlocksTo(issuer) || LoginClaims.isProject(other, name)
              ? found
              : found.map(identity -> identity.doubted("the subject may also log in at issuer " + other));
        });
  }

  /** Everyone who logs in with a role. */
  public static SubjectIdentity ofRole(RoleView role) {
    return through(role, Relation.OWN, role.ids(), "", "");
  }

  private Stream<SubjectIdentity> ofId(SpiffeId id) {
    Principal holder = issuers.holderOf(id);
    IdShape only = IdShape.of(id.toString());
    return Stream.concat(Stream.of(SubjectIdentity.of(holder, false)),
        issuers.rolesReaching(holder.tenant()).stream().filter(role -> role.ids().contains(id.toString()))
            .map(role -> through(role, Relation.OWN, only, "", "")));
  }

  private Stream<SubjectIdentity> atIssuer(IssuerView issuer, String name) {
    if (LoginClaims.hasNamesLike(issuer, name) || !recorded.spellingsOf(issuer, name).isEmpty()) {
      return ofLogin(issuer, name);
    }
    if (!LoginClaims.mayHaveNamesLike(issuer, name)) {
      return Stream.empty();
    }
    return LoginClaims.isServiceAccount(name)
        ? ofClaims(LoginClaims.of(issuer, name), "the issuer may be that of the service account's Kubernetes cluster")
        : ofClaims(LoginClaims.ofEmail(issuer, name), "");
  }

  private Stream<SubjectIdentity> ofLogin(IssuerView issuer, String name) {
    if (issuer.definition().isAppRole()) {
      return issuer.role(name).map(SubjectIdentities::ofRole).stream();
    }
    LoginClaims typed = LoginClaims.of(issuer, name);
    Map<String, List<String>> accounts = typed.accounts();
    Map<LoginClaims, String> doubts = new LinkedHashMap<>();
    accounts.keySet().forEach(account -> doubts.put(typed.withAccount(account),
        accounts.size() == 1 ? "" : "several accounts have used this name"));
    accounts.forEach((account, names) -> names.forEach(other -> doubts
        .putIfAbsent(LoginClaims.ofSubject(issuer, other).withAccount(account),
            "the account has also logged in under another name")));
    if (accounts.isEmpty()) {
      doubts.put(typed, "");
    }
    List<String> spellings = recorded.spellingsOf(issuer, name);
    if (spellings.isEmpty() && LoginClaims.isAddress(name) && !LoginClaims.hasNamesLike(issuer, name)
        && LoginClaims.mayHaveNamesLike(issuer, name)) {
      doubts.put(LoginClaims.ofEmail(issuer, name), "");
    }
    for (String spelling : spellings) {
      LoginClaims other = LoginClaims.ofSubject(issuer, spelling);
      if (!spelling.equals(typed.subject())) {
        doubts.putIfAbsent(accounts.keySet().stream().map(other::withAccount).findFirst().orElse(other),
            "a login with a similar name has used this ID");
      }
    }
    return doubts.entrySet().stream().flatMap(each -> ofClaims(each.getKey(), each.getValue()));
  }

  private Stream<SubjectIdentity> ofClaims(LoginClaims claims, String doubt) {
    return claims.issuer().roles().stream()
        .filter(role -> claims.issuer().hasGroupFor(role, claims.subject()).orElse(true))
        .flatMap(role -> role.idsFor(claims.values())
            .map(ids -> through(role, claims.ownId(role).isPresent() ? Relation.OWN : Relation.SHARED,
                ids, claims.blockName(), doubt.isEmpty() ? doubtAbout(claims, role, ids) : doubt))
            .stream());
  }

  private String doubtAbout(LoginClaims claims, RoleView role, IdShape ids) {
    if (!role.isPrivileged() && claims.ownId(role).isPresent()) {
      return "";
    }
    if (role.bindsMoreThan(claims.values().keySet()) && claims.issuer().hasGroupFor(role, claims.subject()).isEmpty()) {
      return "no login has shown whether the subject can use " + issuers.describe(role);
    }
    return ids.isSingle() || role.isPrivileged()
        ? ""
        : "the subject's ID in " + issuers.describe(role) + " is not known";
  }

  private Stream<SubjectIdentity> ofGroup(IssuerView issuer, IssuerScopedName group) {
    List<SubjectIdentity> found = new ArrayList<>();
    for (RoleView role : issuer.roles()) {
      boolean isProvided = role.providesGroup(group.name());
      if (isProvided || role.bindsGroup(group.name())) {
        found.add(new SubjectIdentity(Relation.ANY_MEMBER,
            issuer.principal(role.ids().example(), isProvided ? List.of(group.toGrantee()) : List.of()),
            role.ids(), role, false, "", ""));
      }
    }
    for (RecordedLogins.Login login : recorded.at(issuer)) {
      Principal member = issuer.caller(login.id(), login.subject()).principal();
      if (member.grantees().contains(group.toGrantee())) {
        LoginClaims claims = LoginClaims.ofSubject(issuer, login.subject());
        found.add(SubjectIdentity.of(member, false).asKnownMember());
        ofClaims(claims.accounts().keySet().stream().map(claims::withAccount).findFirst().orElse(claims), "")
            .forEach(identity -> found.add(identity.asKnownMember()));
      }
    }
    return found.stream();
  }

  /** @param subject empty if it is unknown */
  private static SubjectIdentity through(RoleView role, Relation relation, IdShape ids, String subject, String doubt) {
    IssuerView issuer = role.issuer();
    String rejection = issuer.isBlocked(issuer.definition().isAppRole() ? role.name() : subject)
        ? SubjectIdentity.BLOCKED
        : "";
    if (!role.hasGroups() || !ids.isSingle()) {
      return new SubjectIdentity(relation, issuer.principal(ids.example(), List.of()), ids, role, role.hasGroups(),
          doubt, rejection);
    }
    KnownCallers.RecordedCaller caller = issuer.caller(ids.example(), subject);
    return new SubjectIdentity(relation, caller.principal(), ids, role, !caller.hasConfirmedGroups(), doubt, rejection);
  }
}
