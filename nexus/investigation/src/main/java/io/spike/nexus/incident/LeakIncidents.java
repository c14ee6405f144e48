package io.spike.nexus.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.IncidentResponse;
import io.spike.api.LeakedValueRequest;
import io.spike.api.LeakedValueResponse;
import io.spike.api.Limits;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.exposure.LeakedText;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.Clocks;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Opens incidents about leaked values. Only the search sees a value; no job key, result or entry has it. Thread-safe. */
public final class LeakIncidents {

  private static final String NOT_TEXT = "the value is not text; save it as UTF-8, or encode a binary file as it is stored,"
      + " for example with base64";

  /** In a build log, a color would be part of the word next to it. */
  private static final Pattern TERMINAL_CODE = Pattern.compile("\\e\\[[0-9;:]*+[mK]");

  private final ScanContext.Services services;
  private final Incidents incidents;
  private final IncidentRecords records;
  private final IncidentScanner scanner;
  private final ScanJobs jobs;
  private final SharedFlush journalFlush;

  /** The arguments of a request, apart from its value and reason. */
  private record Search(IncidentId id, long since, boolean isDryRun) {

    Opening opening(List<Finding> findings) {
      return new Opening(SubjectType.VALUE, "", 0, 0, since, 0, findings);
    }
  }

  /** @param reason was checked against the value */
  private record Outcome(LeakSearch.Result found, String reason, @Nullable IncidentResponse preview) {

    LeakedValueResponse toResponse(String id, boolean isExisting) {
      return new LeakedValueResponse(id, isExisting, found.matches(), found.gaps(), found.notes(), preview, "", null);
    }
  }

  LeakIncidents(ScanContext.Services services, Incidents incidents, IncidentScanner scanner,
      ScanJobs jobs, SharedFlush journalFlush) {
    this.services = services;
    this.incidents = incidents;
    this.records = new IncidentRecords(services.store());
    this.scanner = scanner;
    this.jobs = jobs;
    this.journalFlush = journalFlush;
  }

  public Result<LeakedValueResponse> open(Call call, LeakedValueRequest request) throws Exception {
    int tenant = incidents.requireTenant(call, request.tenant());
    String value = decode(request.value());
    Incidents.requireValid(request.reason(), false);
    Search search = new Search(records.id(tenant, 0), AuditTrail.nanos(request.since()), request.dryRun());
    if (search.since < 0 || search.since > Clocks.nanos(services.clock())) {
      throw Failure.badRequest("since must be after 1970, and in the past");
    }
    String job = ScanJobs.idOf(request.after());
    Outcome outcome = jobs.poll(call.principal(), job, search, false, Outcome.class,
        () -> run(search, call.principal(), value, request.reason())).orElse(null);
    if (outcome == null || search.isDryRun || outcome.found.matches().isEmpty()) {
      return new Result<>(outcome == null ? LeakedValueResponse.pending(job) : outcome.toResponse("", false),
          services.store().state().position());
    }
    Opening opening = search.opening(outcome.found.findings());
    return incidents
        .open(call, tenant, opening, outcome.reason, id -> isOpenAbout(id, opening, outcome.found.lastIssue()))
        .map(opened -> outcome.toResponse(opened.id(), opened.existing()));
  }

  private static String decode(byte[] value) throws Failure {
    if (value.length > Limits.MAX_VALUE_BYTES) {
      throw Failure.badRequest(
          "the value is larger than the limit of " + Limits.MAX_VALUE_BYTES + " bytes; split it between lines");
    }
    String text;
    try {
      text = TERMINAL_CODE.matcher(UTF_8.newDecoder().decode(ByteBuffer.wrap(value))).replaceAll("")
          .replace("\ufeff", "").strip();
    } catch (CharacterCodingException _) {
      throw Failure.badRequest(NOT_TEXT);
    }
    // UTF-16 without a byte order mark is valid UTF-8, and would match nothing.
    if (text.contains("\0")) {
      throw Failure.badRequest(NOT_TEXT);
    }
    if (text.isEmpty()) {
      throw Failure.badRequest("the value is empty; give the leaked string, or the content of the leaked file");
    }
    return text;
  }

  private Outcome run(Search search, Principal viewer, String value, String reason) throws Exception {
    List<String> unreachable = journalFlush.await();
    LeakSearch.Result found = services.trail().runAsNode((indexReader, view) -> {
      ScanContext scan = new ScanContext(services, new StoredIncident(search.id, search.opening(List.of())), viewer,
          indexReader,
          services.exposure().values(viewer, view, indexReader, search.id.scope(), (_, _) -> false),
          Clocks.nanos(services.clock()));
      LeakedText text = scan.values().leaked(value);
      if (!text.isSearchable()) {
        throw Failure
            .badRequest("the value is too deeply encoded to be searched; decode it, or split it between lines");
      }
      if (text.isQuotedIn(reason)) {
        throw Failure.badRequest("the reason quotes the leaked value, and would be stored permanently; leave that out");
      }
      return new LeakSearch(scan, text).run(unreachable);
    });
    if (!search.isDryRun || found.matches().isEmpty()) {
      return new Outcome(found, reason, null);
    }
    IncidentScan.Result preview = scanner.view(() -> new StoredIncident(search.id, search.opening(found.findings())),
        viewer,
        IncidentScan.Depth.COMPLETE);
    return new Outcome(found, reason,
        incidents.describe(new IncidentScanner.Outcome(preview, Optional.empty()), preview.summary()));
  }

  /** The earlier value is gone, so two leaks are the same if their findings are. */
  private boolean isOpenAbout(IncidentId id, Opening opening, long lastIssue) {
    Opening other = records.opening(id);
    if (other.type() != SubjectType.VALUE || other.since() > opening.since() || records.isClosed(id)) {
      return false;
    }
    StoredIncident incident = records.load(id);
    return opening.findings().stream().allMatch(found -> includes(incident, found, lastIssue));
  }

  private static boolean includes(StoredIncident incident, Finding found, long lastIssue) {
    if (found.kind() == Kind.CREDENTIAL) {
      return incident.items(Kind.CREDENTIAL).stream()
          .anyMatch(item -> !Collections.disjoint(item.finding.references(), found.references()));
    }
    // A revocation says nothing about tokens that were issued after it.
    return incident.item(found.id()).map(item -> item.finding).filter(known -> !found.exposesMoreThan(known))
        .filter(known -> found.kind() != Kind.TOKENS || (known.first() <= found.first() && lastIssue <= known.last()))
        .isPresent();
  }
}
