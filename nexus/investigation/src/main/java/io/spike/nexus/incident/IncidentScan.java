package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.Incident;
import io.spike.api.IncidentCounts;
import io.spike.api.IncidentItem;
import io.spike.nexus.access.Principal;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.incident.Finding;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.index.IndexReader;
import io.spike.store.projection.DecryptedDescriptor;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Brings one incident up to date in memory, and describes it for one viewer. {@link FindingsWriter} stores the result. */
final class IncidentScan {

  /** Each includes the one before it. */
  enum Depth {
    /** The present state of the stored items, and new issuers that admit the subject. */
    STATE,
    /** New copies of their values, and new secret IDs among those. */
    COPIES,
    /** New records. */
    RECORDS,
    /** Also the segments from before the upgrade, and the gaps. Only this can show that nothing is left. */
    COMPLETE
  }

  /**
   * @param incident with what the scan added
   * @param items those that the viewer may see, by ID
   * @param credentials the same
   * @param sequence the last entry that the result reflects
   * @param isSubjectUnknown whether the scan found no trace of the subject, as after a typing error
   */
  record Result(StoredIncident incident, Incident summary, Map<Long, IncidentItem> items,
      Map<Long, IncidentItem> credentials, List<String> notes,
      boolean isAuthoritative, long sequence, boolean isSubjectUnknown) {

    /** Everything on which a person can decide, by ID. */
    Map<Long, IncidentItem> itemsAndCredentials() {
      return new ScanRows(items, credentials, notes).all();
    }

    List<IncidentItem> sortedItems() {
      return List.copyOf(items.values());
    }
  }

  /**
   * @param unreachableNodes those that could not commit their pending audit records
   * @param selection the items to describe
   * @param listsCopiesIn the full paths at which to look for new copies
   */
  record Request(Principal viewer, Depth depth, List<String> unreachableNodes, Predicate<Item> selection,
      Predicate<String> listsCopiesIn) {

    Request(Principal viewer, Depth depth, List<String> unreachableNodes, Predicate<Item> selection) {
      this(viewer, depth, unreachableNodes, selection, _ -> true);
    }
  }

  private IncidentScan() {}

  static Result run(ScanContext.Services services, StoredIncident incident, Request request, IndexReader indexReader,
      ReadView view) {
    Principal viewer = request.viewer;
    Depth depth = request.depth;
    EntryNames names = new EntryNames(services.store());
    Suspects suspects = new Suspects(incident, services.issuers(), names);
    // Whose entries to distrust depends on the credentials that the scan has yet to find.
    AtomicReference<Predicate<DecryptedDescriptor>> authors = new AtomicReference<>(suspects.authors());
    SecretEvidence evidence = new SecretEvidence(services.store(), entry -> authors.get().test(entry));
    Supplier<ScanContext> contexts = () -> new ScanContext(services, incident, viewer, indexReader,
        services.exposure().values(viewer, view, indexReader, incident.id.scope(), evidence.suspectMarks(),
            request.listsCopiesIn),
        Clocks.nanos(services.clock()));

    ScanContext scan = contexts.get();
    ActivitySearch activity = new ActivitySearch(scan, depth == Depth.COMPLETE);
    List<AuditGap> subjectGaps = List.of();
    if (depth.compareTo(Depth.RECORDS) >= 0) {
      ScannedSubject subject = ScannedSubject.of(scan, view);
      subjectGaps = subject.gaps();
      new Discovery(scan, suspects, new ItemAssessor(scan, suspects, evidence, new GapSearch(scan)), activity)
          .findActivity(subject.logins());
      authors.set(suspects.authors());
      scan = contexts.get();
    }
    GapSearch gaps = new GapSearch(scan);
    ItemAssessor assessor = new ItemAssessor(scan, suspects, evidence, gaps);
    Discovery discovery = new Discovery(scan, suspects, assessor, activity);
    if (depth.compareTo(Depth.RECORDS) < 0) {
      discovery.findRestoredAccess(depth == Depth.COPIES);
    }
    if (depth != Depth.STATE) {
      discovery.findCopies();
    }
    if (depth == Depth.COMPLETE) {
      gaps.search(activity, subjectGaps, request.unreachableNodes);
    }
    boolean isSubjectUnknown = incident.opening.type().isIdentity() && activity.credentialsSeen().isEmpty()
        && incident.items().size() == incident.items(Finding.Kind.LOGIN, Finding.Kind.SVID, Finding.Kind.GAP).size();
    boolean isDiscarded = incident.isDiscarded() && isSubjectUnknown;
    ScanRows rows = isDiscarded ? new ScanRows(Map.of(), Map.of(), List.of()) : ScanRows.of(scan, assessor, request);
    return new Result(incident, summarize(scan, rows, isDiscarded), rows.items(), rows.credentials(),
        isDiscarded ? List.of() : notes(scan, rows, depth), scan.isAuthoritative(),
        Math.max(view.state().sequence(), incident.head()), isSubjectUnknown);
  }

  private static Incident summarize(ScanContext scan, ScanRows rows, boolean isDiscarded) {
    StoredIncident incident = scan.incident();
    Opening opening = incident.opening;
    EntryNames names = scan.names();
    IncidentCounts counts = IncidentCounts.of(rows.items().values());
    boolean isClosed = incident.isDiscarded()
        ? isDiscarded
        : incident.isClosed() && counts.resolved() + counts.accepted() == rows.items().size();
    Reopening reopening = isClosed ? null : Reopening.of(incident, rows).orElse(null);
    return new Incident(incident.head() == 0 ? "" : incident.id.toString(),
        new Subjects(scan.store(), names).describe(opening),
        opening.type().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        opening.since() == 0 ? null : Clocks.instant(opening.since()),
        opening.until() == 0 ? null : Clocks.instant(opening.until()),
        incident.head() == 0 ? null : names.step(incident.steps().getFirst()),
        isClosed ? names.step(incident.closingEntry()) : null,
        counts.exposed(), counts.replaced(), counts.unknown(), counts.resolved(), counts.accepted(), rows.countTasks(),
        isDiscarded, reopening == null ? null : reopening.describe(scan, rows),
        reopening == null ? null : names.step(reopening.closing()));
  }

  private static List<String> notes(ScanContext scan, ScanRows rows, Depth depth) {
    List<String> notes = new ArrayList<>(rows.notes());
    describeOfflineCopies(scan).ifPresent(notes::add);
    if (depth == Depth.COMPLETE && scan.opening().type() != IncidentChange.SubjectType.VALUE) {
      long own = scan.incident().id.number();
      if (scan.incident().isClosed()) {
        findSameSubject(scan, other -> other > own).ifPresent(id -> notes.add(
            "this incident covers the time until its closing; incident " + id
                + " is a later one about the same subject"));
      } else {
        findSameSubject(scan, other -> other < own).ifPresent(id -> notes
            .add("incident " + id + " is an earlier one about the same subject; its decisions do not apply here"));
      }
    }
    if (!scan.isAuthoritative()) {
      notes.add("the search for copies that needs the permission to read both secrets was not made for you, and what an"
          + " administrator's search found is not shown");
    }
    if (scan.incident().id.scope() != null) {
      notes.add(
          "this incident does not search other tenants for copies; one that a superuser opens for all tenants does");
    }
    int settings = scan.values().settingMatches();
    if (settings > 0) {
      notes.add(settings + (settings == 1 ? " other secret shares" : " other secrets share")
          + " only ordinary settings with these, such as a port; to list them, add --all-keys to"
          + " 'spike incident open WHO --dry-run' or 'spike audit who-read'");
    }
    return notes;
  }

  /** A to-do list shows credentials in place of their secrets, so the items' details are not enough. */
  private static Optional<String> describeOfflineCopies(ScanContext scan) {
    LongSummaryStatistics ends = scan.incident().items(Finding.Kind.SECRET).stream()
        .mapToLong(item -> item.finding.keptUntil()).filter(until -> until > scan.now()).summaryStatistics();
    return ends.getCount() == 0
        ? Optional.empty()
        : Optional.of("the subject keeps an offline copy of " + ends.getCount()
            + (ends.getCount() == 1 ? " secret" : " secrets") + " until "
            + Clocks.instant(ends.getMax()).truncatedTo(ChronoUnit.SECONDS)
            + "; a block, a revocation or a rotation does not remove it from a machine that does not reach the cluster");
  }

  private static Optional<IncidentId> findSameSubject(ScanContext scan, LongPredicate hasNumber) {
    IncidentRecords records = new IncidentRecords(scan.store());
    IncidentId own = scan.incident().id;
    Subjects subjects = new Subjects(scan.store(), scan.names());
    return records.listStoredIn(own.tenant()).stream()
        .filter(id -> hasNumber.test(id.number()) && subjects.isSameSubject(scan.opening(), records.opening(id)))
        .findFirst();
  }
}
