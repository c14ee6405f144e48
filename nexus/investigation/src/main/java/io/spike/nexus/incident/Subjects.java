package io.spike.nexus.incident;

import io.spike.api.OpenIncidentRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.subject.ResolvedSubject;
import io.spike.nexus.subject.SubjectName;
import io.spike.store.EventStore;
import io.spike.store.incident.Finding;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between the subject that a person types and the one that an incident stores. Thread-safe. */
record Subjects(EventStore store, EntryNames names) {

  private static final String ALL_SECRETS = "/";
  private static final int MAX_LENGTH = 2048;

  /** Finds what the name of an identity stands for. */
  interface Resolver {
    SubjectLookup.Found find(String subject) throws Exception;
  }

  /** @param tenant the incident's tenant; empty if it covers all */
  Opening parse(OpenIncidentRequest request, String tenant, Resolver resolver) throws Exception {
    String text = request.subject().strip();
    long since = AuditTrail.nanos(request.since());
    long until = AuditTrail.nanos(request.until());
    if (text.isEmpty() || text.length() > MAX_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
      throw Failure.badRequest("subject must be a login, an address, a SPIFFE ID or a secret's path");
    }
    if (since < 0 || until < 0 || (until != 0 && until <= since)) {
      throw Failure.badRequest("the period must start after 1970, and before it ends");
    }
    Optional<IssuerScopedName> login = IssuerScopedName.parse(text);
    Optional<String> path = text.startsWith("spiffe://") || login.filter(each -> hasIssuer(each, tenant)).isPresent()
        ? Optional.empty()
        : findPath(text, tenant);
    if (path.isPresent()) {
      return ofPath(path.get(), since, until);
    }
    String name = text.startsWith("*:") ? text.substring(2) : text;
    if (name.contains("*")) {
      throw Failure.badRequest("an incident has one subject; write its name without wildcards");
    }
    if (text.startsWith("*:") || (!text.contains(":") && !text.contains("/"))) {
      return new Opening(SubjectType.ADDRESS, requireName(name), 0, 0, since, until);
    }
    if (login.isEmpty()) {
      throw Failure.notFound("no secret" + (tenant.isEmpty() ? "" : " of tenant " + tenant)
          + " is at or under this path; check its spelling, write a login as ISSUER:SUBJECT, or, for a leaked"
          + " value, run 'spike incident open --value -'");
    }
    // In a tenant's incident, a login without a tenant means its own issuer, if it has one of that name.
    IssuerScopedName own = new IssuerScopedName(tenant, login.get().issuer(), login.get().name());
    boolean isOwn = !tenant.isEmpty() && login.get().tenant().isEmpty() && hasIssuer(own, tenant);
    return ofIdentity(resolver.find(isOwn ? own.toString() : text), tenant, since, until);
  }

  private Opening ofIdentity(SubjectLookup.Found found, String tenant, long since, long until) throws Failure {
    ResolvedSubject subject = found.subject();
    if (found.name() instanceof SubjectName.AtAnyIssuer(String name)) {
      return new Opening(SubjectType.ADDRESS, name, 0, 0, since, until, itemsOf(subject.ids()));
    }
    if (subject.logins().isEmpty()) {
      return ofIds(subject.ids(), since, until);
    }
    // The response omits the logins that the caller must not learn.
    ResolveSubjectResponse shown = found.response();
    List<ResolvedSubject.Login> logins = subject.logins().stream()
        .filter(each -> (each.isCovered() ? shown.coveredLogins() : shown.logins()).contains(each.name().toString()))
        .toList();
    if (logins.isEmpty()) {
      throw Failure.badRequest(shown.obstacle());
    }
    IssuerScopedName login = logins.getFirst().name();
    if (!hasIssuer(login, tenant)) {
      throw Failure.notFound("there never was such an issuer, or its tenant is sealed or outside this incident; see"
          + " 'spike auth issuer list', and write a tenant's login as tenants/TENANT/ISSUER:SUBJECT");
    }
    if (!shown.obstacle().isEmpty()) {
      throw Failure.badRequest(shown.obstacle());
    }
    // Each scan resolves the first login again, which does not lead to another account with the same address.
    return new Opening(SubjectType.LOGIN, login.toString(), 0, 0, since, until,
        logins.stream().skip(1)
            .filter(each -> !each.isCovered() && each.name().qualifiedIssuer().equals(login.qualifiedIssuer()))
            .map(each -> Item.newFinding(Finding.Kind.LOGIN, each.name().toString()).addOrigin(Finding.DIRECT))
            .toList());
  }

  /** About the first ID, with an item for each if there are several. */
  static Opening ofIds(List<SpiffeId> ids, long since, long until) {
    return new Opening(SubjectType.SPIFFE_ID, ids.getFirst().toString(), 0, 0, since, until,
        ids.size() == 1 ? List.of() : itemsOf(ids));
  }

  private static List<Finding> itemsOf(List<SpiffeId> ids) {
    return ids.stream().map(id -> Item.newFinding(Finding.Kind.SVID, id.toString()).addOrigin(Finding.DIRECT)).toList();
  }

  /** The SPIFFE IDs that are an incident's subject. */
  static List<String> idsOf(Opening opening) {
    return Stream.concat(Stream.of(opening.name()).filter(_ -> opening.type() == SubjectType.SPIFFE_ID),
        opening.findings().stream().filter(each -> each.kind() == Finding.Kind.SVID).map(Finding::name)).distinct()
        .toList();
  }

  /** The name under which to block an ID. A person's name also covers unused certificates for tenants' roles. */
  static String nameToBlock(Opening opening, String id) {
    List<String> ids = idsOf(opening);
    return opening.type() == SubjectType.SPIFFE_ID && ids.size() > 1 && ids.contains(id)
        ? "person:" + id.substring(id.lastIndexOf('/') + 1)
        : id;
  }

  private static String requireName(String name) throws Failure {
    if (!IssuerNames.isValidClaimedName(name)) {
      throw Failure.badRequest("a login's subject has 1 to 255 bytes");
    }
    return name;
  }

  /** Another tenant's issuers must not be probed. */
  private boolean hasIssuer(IssuerScopedName login, String tenant) {
    return (tenant.isEmpty() || login.tenant().isEmpty() || login.tenant().equals(tenant))
        && store.tenants().number(login.tenant()).filter(names::hasKeys)
            .filter(number -> store.issuers().head(number, login.issuer()).lastSequence() != 0).isPresent();
  }

  /** The path of a secret, or of a folder with a slash at its end. */
  private Optional<String> findPath(String text, String tenant) {
    String root = tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
    if (text.equals(ALL_SECRETS)) {
      return Optional.of(root);
    }
    String folder = text.endsWith("/") ? text : text + "/";
    if (!folder.startsWith(root)) {
      return Optional.empty();
    }
    return !text.endsWith("/") && names.secretAt(text).isPresent()
        ? Optional.of(text)
        : Optional.of(folder).filter(each -> firstSecret(each).isPresent());
  }

  private Optional<Secret> firstSecret(String path) {
    return isFolder(path) ? secretsAt(path).stream().findFirst().flatMap(names::secretAt) : names.secretAt(path);
  }

  private Opening ofPath(String path, long since, long until) {
    Optional<Secret> secret = path.isEmpty() ? Optional.empty() : firstSecret(path);
    return new Opening(SubjectType.PATH, secret.isEmpty() ? path : "", secret.map(Secret::firstSequence).orElse(0L),
        path.length(), since, until);
  }

  private static boolean isFolder(String path) {
    return path.isEmpty() || path.endsWith("/");
  }

  /** The full paths of the secrets that a path names, deleted ones included. */
  List<String> secretsAt(String path) {
    return isFolder(path) ? store.secrets().paths(path, store.state()) : List.of(path);
  }

  /** The subject's path or name; empty while the tenant of its path has no keys. */
  Optional<String> nameOf(Opening opening) {
    if (opening.entry() == 0) {
      return Optional.of(opening.name());
    }
    return names.hasKeys(names.header(opening.entry()).tenant())
        ? Optional.of(names.fullPath(opening.entry()).substring(0, opening.pathLength()))
        : Optional.empty();
  }

  String describe(Opening opening) {
    if (opening.type() == SubjectType.VALUE) {
      return "a leaked value";
    }
    return nameOf(opening).map(name -> name.isEmpty() ? ALL_SECRETS : name)
        .orElseGet(() -> "a path in " + names.describeTenant(names.header(opening.entry()).tenant()));
  }

  boolean isSameSubject(Opening one, Opening other) {
    return one.type() == other.type() && (one.type() == SubjectType.PATH || one.type() == SubjectType.SPIFFE_ID
        ? describe(one).equals(describe(other))
        : one.name().equalsIgnoreCase(other.name()));
  }
}
