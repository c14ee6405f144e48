package io.spike.nexus.incident;

import io.spike.api.OpenIncidentRequest;
import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.access.EscapedIds;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.store.EventStore;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.index.IndexedRecord;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;

/** Converts between the subject that a person types and the one that an incident stores. Thread-safe. */
record Subjects(EventStore store, EntryNames names) {

  private static final String ALL_SECRETS = "/";
  private static final int MAX_LENGTH = 2048;

  /** Finds the login or SPIFFE ID of a service account or a login role. */
  interface Resolver {
    ResolveSubjectResponse resolve(String subject) throws Exception;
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
    if (text.regionMatches(true, 0, "spiffe:", 0, "spiffe:".length())) {
      return new Opening(SubjectType.SPIFFE_ID, parseId(text), 0, 0, since, until);
    }
    Optional<IssuerScopedName> login = IssuerScopedName.parse(text);
    Optional<String> path = login.filter(each -> hasIssuer(each, tenant)).isPresent()
        ? Optional.empty()
        : findPath(text, tenant);
    if (path.isPresent()) {
      return ofPath(path.get(), since, until);
    }
    if (ResolveSubjectRequest.hasKeyword(text)
        && login
            .filter(
                each -> hasIssuer(each, tenant) || hasIssuer(new IssuerScopedName(tenant, each.issuer(), ""), tenant))
            .isEmpty()) {
      ResolveSubjectResponse resolved = resolver.resolve(text);
      return parse(
          new OpenIncidentRequest(resolved.actor() + resolved.login(), "", request.since(), request.until(), "", ""),
          tenant, resolver);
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
    return new Opening(SubjectType.LOGIN, recordedLogin(qualify(login.get(), tenant).toString(), resolver), 0, 0, since,
        until);
  }

  /** An issuer can record a person under another name than the address. */
  private static String recordedLogin(String login, Resolver resolver) throws Exception {
    String recorded;
    try {
      recorded = login.matches("[^:]+:[^:]+[@/][^:]+") ? resolver.resolve(login).login() : login;
    } catch (Failure _) {
      // A lagging audit index must not delay a block. The scan reports a login that no record names.
      return login;
    }
    if (recorded.contains("*")) {
      throw Failure.badRequest(
          "a repository has several logins; name one of them or their SPIFFE ID, as 'spike audit query --actor " + login
              + "' shows them");
    }
    return IndexedRecord.subjectOf(recorded).equals(IndexedRecord.subjectOf(login)) ? login : recorded;
  }

  private static String parseId(String text) throws Failure {
    try {
      return SpiffeId.parse(EscapedIds.fromReadable(text)).toString();
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest("invalid SPIFFE ID: " + e.getMessage());
    }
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

  /** In a tenant's incident, a login without a tenant means its own issuer, unless only the system tenant has that one. */
  private IssuerScopedName qualify(IssuerScopedName login, String tenant) throws Failure {
    requireName(login.name());
    IssuerScopedName own = new IssuerScopedName(tenant, login.issuer(), login.name());
    if (login.tenant().isEmpty() && hasIssuer(own, tenant)) {
      return own;
    }
    if (!hasIssuer(login, tenant)) {
      throw Failure.notFound("there never was such an issuer, or its tenant is sealed or outside this incident; see"
          + " 'spike auth issuer list', and write a tenant's login as tenants/TENANT/ISSUER:SUBJECT");
    }
    return login;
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
