package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.Consistency;
import io.spike.api.IncidentEvent;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.access.LoginPattern;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.exposure.ExposureReports;
import io.spike.nexus.inspect.query.ActorFilter;
import io.spike.nexus.log.LogReader;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the rotation debt and the blast radius together with incidents, so that neither is empty while an item is
 * exposed, and neither repeats what a person has decided. Thread-safe.
 */
public final class IncidentDebt {

  /** Starts a cursor that has a job's ID before the report's own cursor. */
  private static final String WITH_JOB = "\1";
  private static final int JOB_END = WITH_JOB.length() + 16;

  private final ScanContext.Services services;
  private final IncidentRecords records;
  private final EntryNames names;
  private final IncidentScanner scanner;
  private final ScanJobs jobs;
  private final GapAcknowledgments acknowledgments;
  private final SharedFlush journalFlush;
  private final LogReader reader;
  private final DebtReviewCache cache;

  IncidentDebt(ScanContext.Services services, IncidentScanner scanner, ScanJobs jobs,
      GapAcknowledgments acknowledgments, SharedFlush journalFlush, LogReader reader, DebtReviewCache cache) {
    this.services = services;
    this.records = new IncidentRecords(services.store());
    this.names = new EntryNames(services.store());
    this.scanner = scanner;
    this.jobs = jobs;
    this.acknowledgments = acknowledgments;
    this.journalFlush = journalFlush;
    this.reader = reader;
    this.cache = cache;
  }

  /** Returns a page as {@link ExposureReports#find} does. */
  public Result<SecretUsesAnswer> find(Call call, SecretUsesRequest request) throws Exception {
    // Commands that change a secret also list its readers, and must not make every node flush.
    boolean isAboutSecret = !request.path().isEmpty() && !ExposureReports.isKeyPath(request.path());
    if (isAboutSecret || !request.after().isEmpty()) {
      return findInLog(call, request);
    }
    // The last reads before a revocation are still in the nodes' journals.
    List<String> unreachable = journalFlush.await();
    if (call.mode().consistency() instanceof Consistency.Linearizable) {
      reader.catchUpNow(call.deadline());
    }
    return findInLog(call, request).map(found -> found.with(found.uses(), found.next(),
        Stream.concat(found.gaps().stream(),
            unreachable.stream().map(node -> GapSearch.unflushed(node, services.nodeName()))).toList(),
        found.openIncidents(), found.notes()));
  }

  private Result<SecretUsesAnswer> findInLog(Call call, SecretUsesRequest request) throws Exception {
    if (!request.path().isEmpty()) {
      return services.exposure().find(call, request);
    }
    boolean hasJob = request.after().startsWith(WITH_JOB) && request.after().length() >= JOB_END;
    String job = ScanJobs.idOf(hasJob ? request.after().substring(WITH_JOB.length(), JOB_END) : "");
    SecretUsesRequest page = request.after(hasJob ? request.after().substring(JOB_END) : request.after());
    Result<Boolean> hasIncidents = services.trail().run(call,
        (_, _) -> hasJob || !records.list(services.trail().visibleTenant(call, null)).isEmpty());
    Integer scope = services.trail().visibleTenant(call, null);
    DebtReview review = !hasIncidents.value()
        ? DebtReview.NONE
        : jobs.poll(call.principal(), job, request.after(""), true, DebtReview.class,
            () -> review(call.principal(), scope, request)).orElse(null);
    if (review == null) {
      return hasIncidents.map(_ -> new SecretUsesAnswer(List.of(), WITH_JOB + job + page.after(), null, List.of(),
          request.login(), request.followsCopies())
          .withProgress(request.progress() ? services.exposure().valueProgress(call.principal()) : null));
    }
    return services.exposure().find(call, page).map(found -> combine(found, request, scope, review,
        found.next().isEmpty() || !hasIncidents.value() ? found.next() : WITH_JOB + job + found.next()));
  }

  /** Each secret in the rotation debt, as far as this viewer's comparisons reach. */
  Set<String> pathsInDebt(Principal viewer) throws Exception {
    SecretUsesRequest request = new SecretUsesRequest("", "", null, null, "");
    if (!records.list(null).isEmpty()) {
      scanner.flushJournals();
    }
    DebtReview review = review(viewer, null, request);
    Set<String> paths = new HashSet<>();
    String next = "";
    do {
      SecretUsesRequest page = request.after(next);
      SecretUsesAnswer found = services.trail()
          .runAsNode((indexReader, view) -> services.exposure().page(viewer, null, page, indexReader, view));
      next = found.next();
      combine(found, request, null, review, next).uses().stream().filter(use -> use.version() != 0)
          .forEach(use -> paths.add(use.path()));
    } while (!next.isEmpty());
    return paths;
  }

  private DebtReview review(Principal viewer, @Nullable Integer scope, SecretUsesRequest request) throws Exception {
    IncidentScan.Depth depth = request.followsCopies() ? IncidentScan.Depth.COPIES : IncidentScan.Depth.STATE;
    if (isDebt(request)) {
      return services.trail()
          .runAsNode(
              (indexReader, view) -> new DebtScan(services, viewer, scope, indexReader, view).run(cache, depth,
                  request));
    }
    ActorFilter actor = services.trail()
        .runAsNode(
            (indexReader, view) -> ActorFilter.of(request.actor(), services.callers(), viewer, view, indexReader));
    return scanner.viewAll(scope, incident -> isAbout(incident, actor, request), viewer, depth,
        scans -> DebtReview.of(scans, names, scope == null));
  }

  private static boolean isDebt(SecretUsesRequest request) {
    return request.actor().isEmpty() && request.login().isEmpty();
  }

  private static boolean isAbout(StoredIncident incident, ActorFilter actor, SecretUsesRequest request) {
    if (!request.actor().isEmpty()) {
      return actor.selects(incident.opening.name(), incident.opening.name()) || incident.items().stream()
          .anyMatch(item -> item.finding.origins().contains(Finding.DIRECT)
              && actor.selects(item.finding.actor(), item.kind() == Kind.LOGIN ? item.finding.name() : ""));
    }
    String pattern = request.login().toLowerCase(Locale.ROOT);
    return Stream
        .concat(Stream.of(incident.opening.name()),
            incident.items(Kind.LOGIN).stream().map(item -> item.finding.name()))
        .anyMatch(login -> LoginPattern.selects(pattern, login.toLowerCase(Locale.ROOT)));
  }

  /** The blast radius shows what an identity knows, whatever has been decided since. */
  private SecretUsesAnswer combine(SecretUsesAnswer found, SecretUsesRequest request, @Nullable Integer scope,
      DebtReview review, String next) {
    List<SecretUse> uses = !isDebt(request)
        ? found.uses()
        : found.uses().stream().filter(use -> !review.isSettled(use))
            .flatMap(use -> review.withoutAccepted(use).stream()).toList();
    List<AuditGap> gaps = new ArrayList<>();
    Set<String> notes = new LinkedHashSet<>(found.notes());
    if (!isDebt(request)) {
      found.uses().stream().filter(use -> use.state() == SecretUse.State.CURRENT)
          .filter(use -> review.isSettled(use) || review.withoutAccepted(use).isEmpty()).forEach(
              use -> notes
                  .add(use.path() + " is not in the rotation debt, because an incident has accepted or resolved it"));
    }
    Map<String, Long> acknowledged = isDebt(request) && !found.gaps().isEmpty()
        ? acknowledgments.entriesById(scope == null ? 0 : scope)
        : Map.of();
    for (AuditGap gap : found.gaps().stream().map(each -> isDebt(request) ? GapIds.identify(each) : each).toList()) {
      List<String> open = gap.ids().stream().filter(id -> !review.isSettled(id) && !acknowledged.containsKey(id))
          .toList();
      if (gap.ids().isEmpty() || !open.isEmpty()) {
        gaps.add(new AuditGap(gap.reason(), gap.tenant(), gap.message(), isDebt(request) ? open : List.of()));
      } else {
        gap.ids().stream().map(acknowledged::get).filter(Objects::nonNull).max(Long::compare)
            .ifPresent(entry -> notes.add(describe(gap, names.event(entry))));
      }
    }
    return found.with(
        review.complete(uses, next.isEmpty()).stream().filter(use -> request.includes(use.path())).toList(), next, gaps,
        review.openIncidents(), List.copyOf(notes));
  }

  private static String describe(AuditGap gap, IncidentEvent acknowledgment) {
    return "the gap " + gap.reason() + (gap.tenant().isEmpty() ? "" : " of tenant " + gap.tenant())
        + " was acknowledged by " + (acknowledgment.login().isEmpty() ? acknowledgment.actor() : acknowledgment.login())
        + " at " + acknowledgment.time().truncatedTo(ChronoUnit.SECONDS) + ": " + acknowledgment.reason();
  }
}
