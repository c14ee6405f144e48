package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.EmptyAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentCounts;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.ListIncidentsRequest;
import io.spike.api.ListIncidentsResponse;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.OpenIncidentResponse;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.ResolveIncidentRequest;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Opens, reads, resolves and closes incidents. Thread-safe. */
public final class Incidents {

  private static final int MAX_OPEN_PER_TENANT = 1000;
  /** Every listing searches the records for these, and they cost their tenant no stored bytes. */
  private static final int MAX_UNSCANNED_PER_TENANT = 100;
  private static final int MAX_REASON_LENGTH = 500;
  /** These gaps hide no record of the subject. */
  private static final Set<String> DISCARDABLE_GAPS = Set.of(AuditGap.IDENTITY_UNKNOWN, GapSearch.OUTSIDE_TENANT,
      GapSearch.KUBERNETES_READERS, GapSearch.PROVIDER_UNVERIFIED);
  private static final Pattern ID = Pattern.compile("(?:([^/]+)/)?([1-9][0-9]{0,8})");

  private final ScanContext.Services services;
  private final SubjectLookup lookup;
  private final EventStore store;
  private final LogReader reader;
  private final RecordUpdater updater;
  private final IncidentRecords records;
  private final EntryNames names;
  private final Subjects subjects;
  private final IncidentScanner scanner;
  private final ScanJobs jobs;

  Incidents(ScanContext.Services services, LogReader reader, LogWriter writer, IncidentScanner scanner, ScanJobs jobs,
      SubjectLookup lookup) {
    this.lookup = lookup;
    this.services = services;
    this.store = services.store();
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
    this.records = new IncidentRecords(store);
    this.names = new EntryNames(store);
    this.subjects = new Subjects(store, names);
    this.scanner = scanner;
    this.jobs = jobs;
  }

  public Result<OpenIncidentResponse> open(Call call, OpenIncidentRequest request) throws Exception {
    int tenant = requireTenant(call, request.tenant());
    Opening opening = parseSubject(call, request, tenant);
    return open(call, tenant, opening, request.reason(), id -> {
      Opening other = records.opening(id);
      return subjects.isSameSubject(opening, other) && Subjects.idsOf(other).containsAll(Subjects.idsOf(opening))
          && other.since() == opening.since()
          && other.until() == opening.until() && isStillCollecting(id);
    });
  }

  private Opening parseSubject(Call call, OpenIncidentRequest request, int tenant) throws Exception {
    Opening opening = subjects.parse(request, names.tenantName(tenant),
        text -> lookup.find(call, text));
    // With the prefix "*:", the caller has said that the word is a name.
    if (opening.type() == SubjectType.ADDRESS && opening.name().equals(request.subject().strip())) {
      new SubjectGuard(services, scanner).requireName(opening.name(), tenant == 0 ? null : tenant);
    }
    return opening;
  }

  /**
   * For a login that the caller has just blocked.
   *
   * @param chosen the incident for which the caller blocked it; empty for none
   * @param wasBlocked whether it already was, so that a closed incident about it is enough
   */
  public String openForBlock(Call call, IssuerScopedName login, String chosen, boolean wasBlocked) throws Exception {
    long item = Item.newFinding(Kind.LOGIN, login.toString()).id();
    Opening opening = new Opening(SubjectType.LOGIN, login.toString(), 0, 0, 0, 0);
    if (!chosen.isEmpty()) {
      StoredIncident incident = records.load(require(call, chosen));
      if ((subjects.isSameSubject(opening, incident.opening) || incident.item(item).isPresent())
          && (wasBlocked || isStillCollecting(incident.id))) {
        return incident.id.toString();
      }
    }
    return open(call, requireTenant(call, ""), opening, "the login was blocked", id -> {
      Opening other = records.opening(id);
      if (other.since() != 0 || other.until() != 0 || other.type() == SubjectType.SPIFFE_ID) {
        return false;
      }
      return subjects.isSameSubject(opening, other)
          ? wasBlocked || isStillCollecting(id)
          : other.type().isIdentity() && isStillCollecting(id) && records.load(id).item(item).isPresent();
    }).value().id();
  }

  /** The same for the SPIFFE IDs of one subject. */
  String openForBlock(Call call, List<SpiffeId> blocked, String chosen, boolean wasBlocked) throws Exception {
    Opening opening = Subjects.ofIds(blocked, 0, 0);
    Predicate<IncidentId> isEnough = id -> Subjects.idsOf(records.opening(id)).containsAll(Subjects.idsOf(opening))
        && (wasBlocked || isStillCollecting(id));
    if (!chosen.isEmpty() && isEnough.test(require(call, chosen))) {
      return chosen;
    }
    return open(call, requireTenant(call, ""), opening, "the SPIFFE ID was blocked",
        id -> records.opening(id).since() == 0 && records.opening(id).until() == 0 && isEnough.test(id)).value().id();
  }

  /** Whether a new leak of the same subject would show up in it. That of a path is a moment. */
  private boolean isStillCollecting(IncidentId id) {
    if (records.isClosed(id)) {
      return false;
    }
    StoredIncident incident = records.load(id);
    return incident.opening.type() == SubjectType.PATH
        ? subjects.nameOf(incident.opening).map(subjects::secretsAt).orElse(List.of()).stream()
            .flatMap(path -> names.secretAt(path).stream())
            .allMatch(secret -> secret.versions().getLast().sequence() < incident.steps().getFirst())
        : Suspects.accessEnd(incident) == Trail.OPEN;
  }

  Result<OpenIncidentResponse> open(Call call, int tenant, Opening opening, String reason,
      Predicate<IncidentId> isSame) throws Exception {
    requireValid(reason, false);
    return updater.update(Cause.sideEffect(call), () -> {
      List<IncidentId> all = records.listStoredIn(tenant);
      Optional<IncidentId> existing = all.reversed().stream().filter(isSame).findFirst();
      if (existing.isPresent()) {
        return Plan.unchanged(new OpenIncidentResponse(existing.get().toString(), true, null));
      }
      if (all.size() >= MAX_OPEN_PER_TENANT
          && all.stream().filter(id -> !records.isClosed(id)).count() >= MAX_OPEN_PER_TENANT) {
        throw Failure.badRequest("a tenant is limited to " + MAX_OPEN_PER_TENANT + " open incidents; close some first");
      }
      if (all.size() >= MAX_UNSCANNED_PER_TENANT
          && all.stream().filter(records::isUnscanned).count() >= MAX_UNSCANNED_PER_TENANT) {
        throw Failure.badRequest(MAX_UNSCANNED_PER_TENANT + " incidents have no stored items yet; retry in a minute, or"
            + " see what 'spike incident get' says about them");
      }
      IncidentId id = records.id(tenant, all.size() + 1L);
      return plan(new OpenIncidentResponse(id.toString(), false, null), call, id, 0, opening, "opened", reason);
    });
  }

  /** It gives nobody access, so it also works in a suspended tenant and when space is short. */
  private <R> Plan<R> plan(R result, Call call, IncidentId id, long head, IncidentChange change, String action,
      String reason) {
    return new Plan<>(result,
        List.of(IncidentRecords.append(id, head, change, reason.isBlank() ? action : action + ": " + reason.strip())),
        view -> new LogWriter.Authorized(id.tenant(), call.permissions().authorize(view), true));
  }

  static void requireValid(String reason, boolean isRequired) throws Failure {
    if ((isRequired && reason.isBlank()) || reason.length() > MAX_REASON_LENGTH
        || reason.chars().anyMatch(Character::isISOControl)) {
      throw Failure.badRequest("give a reason of one line with at most " + MAX_REASON_LENGTH + " characters");
    }
    if (reason.equals("REASON")) {
      throw Failure.badRequest("REASON is a placeholder; say what you have checked");
    }
  }

  public Result<IncidentResponse> preview(Call call, OpenIncidentRequest request) throws Exception {
    int tenant = requireTenant(call, request.tenant());
    Opening opening = parseSubject(call, request, tenant);
    IncidentId id = records.id(tenant, 0);
    String job = ScanJobs.idOf(request.after());
    return respond(call, job,
        jobs.poll(call.principal(), job, List.of(id, withoutFindings(opening), Subjects.idsOf(opening)), false,
            IncidentScanner.Outcome.class,
            () -> new IncidentScanner.Outcome(
                scanner.view(() -> new StoredIncident(id, opening), call.principal(), IncidentScan.Depth.COMPLETE),
                Optional.empty())));
  }

  /** Findings are not equal to their copies. */
  private static Opening withoutFindings(Opening opening) {
    return new Opening(opening.type(), opening.name(), opening.entry(), opening.pathLength(), opening.since(),
        opening.until());
  }

  public Result<IncidentResponse> get(Call call, IncidentRequest request) throws Exception {
    String job = ScanJobs.idOf(request.after());
    return respond(call, job, scan(call, require(call, request.id()), job));
  }

  /** Empty while the scan is running. */
  Optional<IncidentScanner.Outcome> scan(Call call, IncidentId id, String job) throws Exception {
    return jobs.poll(call.principal(), job, id, false, IncidentScanner.Outcome.class,
        () -> scanner.update(id, call.principal(), IncidentScan.Depth.COMPLETE));
  }

  private Result<IncidentResponse> respond(Call call, String job, Optional<IncidentScanner.Outcome> outcome) {
    return new Result<>(outcome.map(found -> describe(found, found.scan().summary()))
        .orElseGet(() -> IncidentResponse.pending(job, services.exposure().valueProgress(call.principal()))),
        store.state().position());
  }

  IncidentResponse describe(IncidentScanner.Outcome outcome, Incident summary) {
    IncidentScan.Result scan = outcome.scan();
    List<IncidentItem> credentials = List.copyOf(scan.credentials().values());
    return new IncidentResponse(summary, scan.sortedItems(),
        Stream.concat(scan.notes().stream(), outcome.problem().stream()).toList(),
        new Position(store.state().position().clusterEpoch(), Math.max(scan.sequence(), scan.incident().head())), "",
        null, null, credentials, new IncidentChecklist(scan.sortedItems(), credentials).describe(),
        summary.isOpen() && scan.incident().head() != 0 && hasDecisionLevel() && obstacleToDiscarding(scan).isEmpty());
  }

  public Result<ListIncidentsResponse> list(Call call, ListIncidentsRequest request) throws Exception {
    int tenant = requireTenant(call, "");
    Integer scope = tenant == 0 ? null : tenant;
    String job = ScanJobs.idOf(request.after());
    return new Result<>(jobs.poll(call.principal(), job, new ListIncidentsRequest("", request.path()), false,
        ListIncidentsResponse.class,
        () -> !request.path().isEmpty()
            ? new SecretItemSearch(services).find(call.principal(), scope, request.path())
            : new ListIncidentsResponse(scanner.viewAll(scope, _ -> true, call.principal(), IncidentScan.Depth.STATE,
                scans -> scans.map(IncidentScan.Result::summary).toList()),
                scope == null ? new AuditCoverage(store).sealedTenants() : List.of(), "", null))
        .orElseGet(() -> new ListIncidentsResponse(List.of(), List.of(), job, null)), store.state().position());
  }

  public Result<EmptyAnswer> resolve(Call call, ResolveIncidentRequest request) throws Exception {
    IncidentId id = require(call, request.id());
    requireValid(request.reason(), true);
    Position seen = request.seen();
    if (seen == null || request.items().isEmpty() || request.items().size() > ResolveIncidentRequest.MAX_ITEMS) {
      throw Failure.badRequest("give 1 to " + ResolveIncidentRequest.MAX_ITEMS + " items, and the position 'seen'");
    }
    long seenSequence = seen.epoch() == store.state().position().clusterEpoch() ? seen.sequence() : 0;
    return updater.update(Cause.sideEffect(call), () -> {
      requireImpartial(call, id);
      Set<String> selected = Set.copyOf(request.items());
      IncidentScan.Result scan = scanner.assess(id, call.principal(), selected);
      if (scan.itemsAndCredentials().size() < selected.size()) {
        throw Failure
            .notFound("the incident has no stored item with one of these IDs; see 'spike incident get " + id + "'");
      }
      IncidentChange.Decision decision = decide(scan, seenSequence, request.force());
      return decision.confirmed().isEmpty() && decision.accepted().isEmpty()
          ? Plan.unchanged(EmptyAnswer.OK)
          : plan(EmptyAnswer.OK, call, id, scan.incident().head(), decision, "resolved", request.reason());
    });
  }

  /** Skips the items that are resolved, so that a request can be repeated. */
  private static IncidentChange.Decision decide(IncidentScan.Result scan, long seen, boolean isForced) throws Failure {
    List<Long> confirmed = new ArrayList<>();
    List<Long> accepted = new ArrayList<>();
    for (Map.Entry<Long, IncidentItem> each : scan.itemsAndCredentials().entrySet()) {
      IncidentItem item = each.getValue();
      Item stored = scan.incident().item(each.getKey()).orElseThrow();
      if (stored.changedAt() > seen || stored.isReopened()) {
        throw conflict("item " + item.id() + " has changed since you saw it; see 'spike incident get "
            + scan.incident().id + "'");
      }
      if (item.needsForce() && !isForced) {
        throw conflict("item " + item.id() + " is still exposed; do what it says, or accept the risk with --force");
      }
      if (item.state() != IncidentItem.State.RESOLVED) {
        // A workload keeps its SPIFFE ID after its key is replaced.
        (item.needsForce() || (isForced && stored.kind() == Kind.SVID) ? accepted : confirmed).add(each.getKey());
      }
    }
    return new IncidentChange.Decision(confirmed, accepted, List.of());
  }

  /** Records why the caller is about to mark these items as not secret. */
  void recordMarking(Call call, IncidentId id, List<Long> items, String reason) throws Exception {
    var _ = updater.update(Cause.sideEffect(call), () -> {
      StoredIncident incident = records.load(id);
      // Any entry would reopen a closed incident.
      return incident.isClosed()
          ? Plan.unchanged(true)
          : plan(true, call, id, incident.head(), new IncidentChange.Decision(List.of(), List.of(),
              items.stream().filter(item -> hasDecisionLevel() && incident.item(item).isPresent()).toList()), "marking",
              reason);
    });
  }

  private boolean hasDecisionLevel() {
    return store.state().requireCluster().featureLevel() >= FeatureLevel.INCIDENT_DECISIONS;
  }

  public Result<IncidentResponse> close(Call call, IncidentRequest request) throws Exception {
    return close(call, request, false);
  }

  public Result<IncidentResponse> discard(Call call, IncidentRequest request) throws Exception {
    return close(call, request, true);
  }

  private Result<IncidentResponse> close(Call call, IncidentRequest request, boolean discards) throws Exception {
    IncidentId id = require(call, request.id());
    requireValid(request.reason(), discards);
    requireImpartial(call, id);
    if (discards && !hasDecisionLevel()) {
      throw Failure.notReady(Reason.UPGRADE_PENDING, "discarding an incident needs feature level "
          + FeatureLevel.INCIDENT_DECISIONS + "; finish the upgrade first");
    }
    String job = ScanJobs.idOf(request.after());
    IncidentScanner.Outcome outcome = scan(call, id, job).orElse(null);
    if (outcome == null || !outcome.scan().summary().isOpen()) {
      return respond(call, job, Optional.ofNullable(outcome));
    }
    Incident open = outcome.scan().summary();
    Optional<String> obstacle = discards ? obstacleToDiscarding(outcome.scan()) : Optional.empty();
    if (obstacle.isPresent()) {
      throw conflict("the incident cannot be discarded: " + obstacle.get() + "; see 'spike incident get " + id + "'");
    }
    if (!discards && open.unresolved() > 0) {
      throw conflict("the incident stays open: " + open.exposed() + " items are exposed, " + open.replaced()
          + " replaced and " + open.unknown() + " unknown; see 'spike incident get " + id + "'");
    }
    if (outcome.problem().isPresent()) {
      throw conflict("the incident stays open: " + outcome.problem().get());
    }
    long head = outcome.scan().incident().head();
    Result<Boolean> closed = updater.update(Cause.sideEffect(call), () -> {
      requireImpartial(call, id);
      if (records.head(id) != head || !outcome.scan().isAuthoritative()) {
        throw conflict("the incident changed during the scan; retry");
      }
      return plan(true, call, id, head, new IncidentChange.Closing(discards), discards ? "discarded" : "closed",
          request.reason());
    });
    Incident summary = new Incident(open.id(), open.subject(), open.subjectType(), open.since(), open.until(),
        open.opened(), names.step(closed.position().sequence()), 0, 0, 0, discards ? 0 : open.resolved(),
        discards ? 0 : open.accepted(), discards ? IncidentCounts.of(List.of()) : open.tasks(), discards, null, null);
    return new Result<>(discards
        ? new IncidentResponse(summary, List.of(), List.of(), null, "", null, null)
        : describe(outcome, summary), closed.position());
  }

  /** Only an incident without any exposure can be a mistake. Whatever a scan has found needs a decision of its own. */
  private static Optional<String> obstacleToDiscarding(IncidentScan.Result scan) {
    if (!scan.isAuthoritative() || !scan.isSubjectUnknown()) {
      return Optional.of("that needs a subject that no record names, so resolve its items or accept their risk");
    }
    return scan.incident().items(Kind.GAP).stream()
        .filter(gap -> !gap.isResolved() && !DISCARDABLE_GAPS.contains(gap.finding.name())).findFirst()
        .map(gap -> "the subject's records may be missing, so resolve the gap " + gap.finding.name() + " first");
  }

  /** The incidents in which this login is exposed again if it is unblocked. */
  public List<String> incidentsAbout(Call call, IssuerScopedName login) throws Exception {
    long item = Item.newFinding(Kind.LOGIN, login.toString()).id();
    return IntStream.of(requireTenant(call, ""), requireTenant(call, login.tenant())).distinct()
        .mapToObj(records::listStoredIn).flatMap(List::stream).filter(id -> {
          Opening opening = records.opening(id);
          StoredIncident incident = opening.type().isIdentity() ? records.load(id) : null;
          return incident != null && !incident.isDiscarded()
              && incident.item(item).map(each -> each.endedAt().isEmpty())
                  .orElse(opening.name().equalsIgnoreCase(login.toString()));
        }).map(IncidentId::toString).toList();
  }

  /** The same for a SPIFFE ID, among the incidents that cover all tenants. */
  List<String> incidentsAbout(Call call, SpiffeId unblocked) throws Exception {
    long item = Item.newFinding(Kind.SVID, unblocked.toString()).id();
    return records.listStoredIn(requireTenant(call, "")).stream()
        .filter(id -> Subjects.idsOf(records.opening(id)).contains(unblocked.toString())
            && records.load(id).item(item).flatMap(Item::decision).isEmpty())
        .map(IncidentId::toString).toList();
  }

  /** Uses only what is stored, because a credential can be unusable while its tokens are not yet an item. */
  void requireImpartial(Call call, IncidentId id) throws DeniedException {
    if (call.principal().scope().isEmpty() && id.scope() != null
        && services.authorizer().isClosedToOperators(new TenantPath(id.tenantName(), "-").fullPath())) {
      throw call.permissions()
          .explainedDenial("the tenant is closed to operators, so its pilot decides on its incidents");
    }
    Optional<String> conflict = new Suspects(records.load(id), services.issuers(), names)
        .findConflictOfInterest(call.principal());
    if (conflict.isPresent()) {
      throw call.permissions().explainedDenial(conflict.get());
    }
  }

  private static Failure conflict(String message) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, message);
  }

  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  IncidentId require(Call call, String id) throws Exception {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      throw Failure.badRequest("an incident's ID is a number, or TENANT/NUMBER; see 'spike incident list'");
    }
    IncidentId found = records.id(requireTenant(call, Objects.requireNonNullElse(parts.group(1), "")),
        Long.parseLong(parts.group(2)));
    if (records.head(found) == 0) {
      throw Failure.notFound("there is no such incident; see 'spike incident list'");
    }
    return found;
  }

  /** Catches up, and returns the number of the named tenant; for "", that of the caller's own or the system tenant. */
  int requireTenant(Call call, String name) throws Exception {
    if (call.mode().asOf() != null) {
      throw Failure.badRequest("incidents have only a current state; run this without " + Headers.AS_OF);
    }
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    Integer tenant = services.trail().visibleTenant(call, name.isEmpty() ? null : name);
    return tenant == null ? 0 : tenant;
  }
}
