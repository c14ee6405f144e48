package io.spike.nexus.subject;

import io.spike.api.access.EscapedIds;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import io.spike.store.policy.IdShape;
import io.spike.store.policy.Literals;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the pattern that matches a subject and nobody else, or says why there is none. For one request; not thread-safe.
 *
 * @param tenant that of the grant's path; no other tenant's issuers can reach it
 */
public record GranteeResolver(VisibleIssuers issuers, String tenant) {

  public Grantee resolve(SubjectName subject) throws Failure {
    return switch (subject) {
      case SubjectName.Id(SpiffeId id) -> ofId(issuers.spellId(id.toString()), id);
      case SubjectName.Holder holder -> ofId(holder.toString(), holder.id());
      case SubjectName.AtAnyIssuer(String name) -> login(onlyIssuerOf(name), name);
      case SubjectName.Login(IssuerScopedName name) ->
        login(requireIssuer(name), LoginNames.normalize(requireIssuer(name), name.name()));
      case SubjectName.Group(IssuerScopedName name) -> group(requireIssuer(name), name);
      case SubjectName.LoginRole(IssuerScopedName name) -> role(requireIssuer(name), name.name());
    };
  }

  private Grantee ofId(String subject, SpiffeId id) {
    return new Grantee(subject, Literals.exactly(id.toString()), List.of(IdShape.of(id.toString())),
        issuers.holderOf(id), false, "");
  }

  /** Empty where {@link #resolve} throws. */
  public Optional<Grantee> find(String subject) {
    return issuers.grantees.computeIfAbsent(List.of(tenant, subject), _ -> lookUp(subject));
  }

  private Optional<Grantee> lookUp(String subject) {
    try {
      return Optional.of(resolve(issuers.parse(subject)));
    } catch (Failure _) {
      return Optional.empty();
    }
  }

  /** The plainest subject that stands for exactly this ID: the login, its role or its CI project, or else the ID. */
  public String nameOf(String id, String login) {
    Stream<String> roles = IssuerScopedName.parse(login).flatMap(issuers::find).filter(issuers::mayRead).stream()
        .flatMap(issuer -> issuer.roles().stream()).filter(role -> role.ids().contains(id)).map(VisibleIssuers::spell);
    Stream<String> project = IssuerScopedName.parse(login).stream()
        .flatMap(job -> CiService.projectOf(job.name()).map(path -> job.qualifiedIssuer() + ":" + path).stream());
    return Stream.of(Stream.of(login), roles, project).flatMap(Function.identity())
        .flatMap(subject -> find(subject).stream())
        .filter(grantee -> grantee.pattern().equals(Literals.exactly(id))).map(Grantee::subject).findFirst()
        .orElseGet(() -> issuers.spellId(id));
  }

  private IssuerView requireIssuer(IssuerScopedName name) throws Failure {
    if (!name.tenant().isEmpty() && !name.tenant().equals(tenant)) {
      throw Failure.badRequest("logins at " + name.qualifiedIssuer()
          + " are confined to their tenant; choose a path under tenants/" + name.tenant() + "/");
    }
    return issuers.find(name).orElseThrow(() -> Failure.badRequest("there is no issuer '" + name.qualifiedIssuer() + "'"
        + candidates("; the issuers are ", issuers.reaching(List.of(tenant)).stream()) + "; a subject is "
        + SubjectName.FORMS));
  }

  private String candidates(String introduction, Stream<?> names) {
    String list = names.limit(20).map(Object::toString).collect(Collectors.joining(", "));
    return list.isEmpty() || !issuers.maySeeCandidates() ? "" : introduction + list;
  }

  /** A tenant's pilot decides whom its issuers admit, so nobody else's grant goes to one without naming it. */
  private IssuerView onlyIssuerOf(String name) throws Failure {
    List<IssuerView> found = issuers
        .reaching(List.of(tenant)).stream().filter(issuer -> LoginClaims.hasNamesLike(issuer, name)
            && issuer.roles().stream().anyMatch(
                role -> !role.isPrivileged() && role.idsFor(LoginClaims.of(issuer, name).values()).isPresent()))
        .toList();
    if (found.isEmpty()) {
      throw Failure.badRequest(LoginClaims.isServiceAccount(name)
          ? "no issuer admits this service account; add one with 'spike auth issuer create --preset kubernetes', or name the SPIFFE ID of a pod that has an SVID"
          : "no issuer knows people by address and admits " + name
              + "; check its spelling, or name a login as ISSUER:SUBJECT, a group or a SPIFFE ID");
    }
    IssuerView first = found.getFirst();
    if (found.size() > 1 || !(first.tenant().isEmpty() || first.tenant().equals(issuers.callerTenant()))) {
      throw Failure.badRequest((found.size() > 1
          ? "several issuers admit " + name
          : "only an issuer that the tenant controls admits " + name)
          + "; write ISSUER:SUBJECT" + candidates(": ", found.stream().map(issuer -> issuer.qualify(name))));
    }
    return first;
  }

  private Grantee login(IssuerView issuer, String name) throws Failure {
    if (issuer.definition().isAppRole()) {
      return role(issuer, name);
    }
    LoginClaims claims = LoginClaims.of(issuer, name).withOnlyAccount();
    List<RoleView> admitting = issuer.roles().stream()
        .filter(role -> !role.isPrivileged() && role.idsFor(claims.values()).isPresent()).toList();
    List<RoleView> own = admitting.stream().filter(role -> claims.ownId(role).isPresent()).toList();
    if (own.isEmpty()) {
      throw Failure.badRequest(explainMissingId(claims, issuer.qualify(name), admitting));
    }
    RoleView role = own.stream().filter(RoleView::isDefault).findFirst().orElse(own.getFirst());
    String id = claims.ownId(role).orElseThrow();
    List<String> ids = own.stream().flatMap(each -> claims.ownId(each).stream()).distinct().toList();
    if (ids.size() > 1 && !role.isDefault()) {
      throw Failure.badRequest(
          "several roles give " + issuer.qualify(name) + " an ID, and none is the default; name one of these IDs"
              + (issuers.mayRead(issuer)
                  ? candidates(": ", ids.stream().map(EscapedIds::toReadable))
                  : ", as 'spike whoami' shows it"));
    }
    requireUnshared(IdShape.of(id), each -> own.contains(each) && claims.ownId(each).equals(Optional.of(id)));
    String lower = name.toLowerCase(Locale.ROOT);
    boolean ignoresCase = LoginClaims.of(issuer, lower).withOnlyAccount().ownId(role).equals(Optional.of(id));
    return new Grantee(issuer.qualify(ignoresCase ? lower : name).toString(), Literals.exactly(id),
        List.of(IdShape.of(id)),
        issuer.principal(id, List.of()), issuer.isBlocked(claims.blockName()), caveat(claims, name, role, id));
  }

  /** The provider has the list of its users, so only past logins can reveal a typing error. */
  private String caveat(LoginClaims claims, String name, RoleView role, String id) {
    IssuerView issuer = claims.issuer();
    if (LoginClaims.isAddress(name) && !LoginClaims.hasNamesLike(issuer, name)) {
      return "issuer " + issuer + " names its logins by the claim '" + issuer.subjectClaim()
          + "', so this grant works only if that claim is the address";
    }
    if (LoginClaims.isAddress(name) && claims.subject().isEmpty()) {
      return "issuer " + issuer
          + " builds the ID from the claim 'email', and records its logins under another claim; check that this is the person's email address";
    }
    if (!issuer.namesPeople() || claims.subject().isEmpty() || !issuers.mayRead(issuer)) {
      return "";
    }
    boolean isKnown = claims.accounts().entrySet().stream().anyMatch(account -> account.getValue().stream()
        .anyMatch(used -> LoginClaims.ofSubject(issuer, used).withAccount(account.getKey()).ownId(role)
            .equals(Optional.of(id))));
    return isKnown ? "" : "no login of " + name + " is recorded yet; check its spelling and letter case";
  }

  private String explainMissingId(LoginClaims claims, IssuerScopedName login, List<RoleView> admitting) {
    if (admitting.isEmpty()) {
      return "no role of issuer " + claims.issuer() + " gives " + login.name()
          + " an ID to which policies apply; check the spelling and the bound claims";
    }
    if (claims.issuer().namesPeople() && !claims.values().containsKey(LoginClaims.ACCOUNT)
        && admitting.stream().anyMatch(role -> role.separatesBy(LoginClaims.ACCOUNT))) {
      return "the ID of " + login + " is built from the provider's account number, " + (claims.accounts().isEmpty()
          ? "which only a login reveals; have the person log in once, or grant to a group"
          : "and this name has changed hands or was given up; name the SPIFFE ID that 'spike whoami' shows the person");
    }
    String project = CiService.projectOf(login.name()).orElse("");
    if (LoginClaims.isProject(claims.issuer(), project)) {
      return "other branches share this job's ID; grant to all of them as " + claims.issuer().qualify(project)
          + ", or to a role that binds the branch";
    }
    if (LoginClaims.isProject(claims.issuer(), login.name()) && admitting.stream()
        .anyMatch(role -> role.buildsIdFrom(claims.issuer().ciService().orElseThrow().idClaim()))) {
      return "the ID of " + login + " is built from the project's number, "
          + (claims.issuer().projectIds(login.name()).isEmpty()
              ? "which only a login reveals; have one of its jobs log in, or name the SPIFFE ID"
              : "and several projects have had this path; name the SPIFFE ID");
    }
    return login
        + " has no ID of its own: its roles build the ID from other claims, so other logins can share it; name the role or the SPIFFE ID"
        + (issuers.mayRead(claims.issuer())
            ? candidates(": ",
                admitting.stream().map(role -> VisibleIssuers.spell(role) + " yields " + role.template()))
            : "");
  }

  private Grantee group(IssuerView issuer, IssuerScopedName name) throws Failure {
    List<IdShape> ids = issuer.roles().stream().filter(role -> role.providesGroup(name.name())).map(RoleView::ids)
        .toList();
    if (ids.isEmpty()) {
      throw Failure.badRequest("no role of issuer " + issuer
          + " provides this group; set --groups-claim, or extend --groups-filter, with 'spike auth role update'");
    }
    return new Grantee(name.toGrantee(), name.toGrantee(), ids,
        issuer.principal(ids.getFirst().example(), List.of(name.toGrantee())), false, "");
  }

  private Grantee role(IssuerView issuer, String name) throws Failure {
    RoleView role = issuer.role(name)
        .orElseThrow(() -> Failure.badRequest("issuer " + issuer + " has no role '" + name + "' that accepts logins"
            + (issuers.mayRead(issuer) ? candidates("; it has ", issuer.roles().stream().map(RoleView::name)) : "")));
    // The pattern would show the values that the role binds, which can name other tenants.
    if (!role.ids().isSingle() && !issuers.mayRead(issuer)) {
      throw Failure.badRequest(
          "only those who may read issuer " + issuer + " can grant to all identities of this role; name one of them");
    }
    requireUnshared(role.ids(), role::equals);
    return new Grantee(VisibleIssuers.spell(role), role.ids().toPattern(), List.of(role.ids()),
        issuer.principal(role.ids().example(), List.of()),
        issuer.definition().isAppRole() && issuer.isBlocked(role.name()),
        role.ids().isSingle() ? "" : "this role yields several identities, and all of them get this access");
  }

  private void requireUnshared(IdShape ids, Predicate<RoleView> isOwn) throws Failure {
    for (RoleView other : issuers.rolesReaching(tenant)) {
      if (other.ids().overlaps(ids) && !isOwn.test(other)) {
        throw Failure.badRequest("others would get this access too, because "
            + (issuers.maySeeCandidates() ? issuers.describe(other) : "another role")
            + " can yield the same SPIFFE ID; give each role its own IDs"
            + (ids.isSingle() ? ", or grant to everyone who has it: " + EscapedIds.toReadable(ids.example()) : ""));
      }
    }
  }
}
