package io.spike.nexus.incident;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.inspect.exposure.ExposureReports;
import io.spike.nexus.inspect.exposure.Memo;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.token.Tokens;
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.index.IndexReader;
import io.spike.store.tenant.TenantPath;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of one scan share. Not thread-safe.
 *
 * @param viewer whose authority decides which values are compared, and which copies are shown
 * @param now one time for the whole scan, in nanoseconds since 1970
 * @param states of secrets, by full path
 */
record ScanContext(Services services, StoredIncident incident, Principal viewer, IndexReader indexReader,
    ExposedValues values, long now, EntryNames names, Memo<String, SecretState> states) {

  ScanContext(Services services, StoredIncident incident, Principal viewer, IndexReader indexReader,
      ExposedValues values, long now) {
    this(services, incident, viewer, indexReader, values, now, EntryNames.forScan(services.store), new Memo<>());
  }

  /** A request is timed by its node's clock, and a change by the leader's. */
  static final long CLOCK_SKEW_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The services that outlive a scan. */
  record Services(EventStore store, AuditTrail trail, ExposureReports exposure, MetadataReader metadata,
      IssuerHistory issuers, KnownCallers callers, Tokens tokens, Authorizer authorizer, InstantSource clock,
      String nodeName) {}

  EventStore store() {
    return services.store;
  }

  IssuerHistory issuers() {
    return services.issuers;
  }

  Opening opening() {
    return incident.opening;
  }

  /** What an item's detail calls the subject. Evidence must not contain it, because evidence is stored. */
  String subjectName() {
    return SubjectNames.of(opening());
  }

  /** Who did what an item says. A machine's use of a credential that the subject has is not known to be the subject's. */
  String actorName(Item item) {
    boolean isOwn = item.finding.origins().stream().anyMatch(origin -> origin == Finding.DIRECT
        || incident.item(origin)
            .filter(each -> each.kind() == Kind.EXPORT && each.finding.origins().contains(Finding.DIRECT)).isPresent());
    return isOwn || item.finding.actor().isEmpty() ? subjectName() : SubjectNames.ofId(item.finding.actor());
  }

  long openedAt() {
    return incident.steps().isEmpty() ? now : names().timeOf(incident.steps().getFirst());
  }

  /** The only tenant that can have the subject's records; null for all. */
  @Nullable
  Integer recordScope() {
    Optional<Integer> confining = Optional.of(opening()).filter(opening -> opening.type() == SubjectType.LOGIN)
        .flatMap(opening -> IssuerScopedName.parse(opening.name())).filter(login -> !login.tenant().isEmpty())
        .flatMap(login -> store().tenants().number(login.tenant()));
    return confining.isPresent() ? confining.get() : incident.id.scope();
  }

  /** Whether the subject is an ID of the incident's tenant. The system tenant records its logins with a certificate. */
  boolean isAboutOwnId() {
    return incident.id.scope() != null && opening().type() == SubjectType.SPIFFE_ID
        && services.authorizer.principal(SpiffeId.parse(opening().name())).tenant().equals(incident.id.tenantName());
  }

  /** Whether the viewer may see all that an administrator of the incident can, so that its conclusions hold for everyone. */
  boolean isAuthoritative() {
    return viewer.isAdministrator() && (viewer.scope().isPresent() || incident.id.scope() == null
        || !services.authorizer.isClosedToOperators(new TenantPath(incident.id.tenantName(), "-").fullPath()));
  }

  Evidence evidence(String text, long endedAt) {
    return new Evidence(text, now, endedAt, 0);
  }

  /** The command with which a person resolves an item. */
  String resolveCommand(Item item) {
    return "spike incident resolve " + idInCommands() + " " + Item.formatId(item.finding.id()) + " --reason REASON";
  }

  String idInCommands() {
    return incident.head() == 0 ? "ID" : incident.id.toString();
  }

  /** The items about the secret that an entry is about. */
  Stream<Item> itemsOfSecret(long entry) {
    Header header = names().header(entry);
    return Stream.of(Kind.SECRET, Kind.COPY)
        .flatMap(kind -> incident.item(Item.newFinding(kind, header).id()).stream());
  }

  /** Whether the subject has had the version that an entry wrote. */
  boolean isKnown(long entry) {
    return incident.item(names().secretOf(entry)).filter(item -> item.finding.entries().contains(entry)).isPresent();
  }

  /** Whether the viewer may see the credentials in the version that an entry wrote. */
  boolean maySeeCredentials(long entry) {
    return isAuthoritative() && names().hasKeys(names().header(entry).tenant())
        && values.mayRead(names().fullPath(entry));
  }
}
