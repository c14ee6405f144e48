package io.spike.nexus.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentReport;
import io.spike.api.IncidentReportResponse;
import io.spike.api.IncidentRequest;
import io.spike.api.Position;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.proof.LogProofs;
import io.spike.store.EventStore;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates the signed report of an incident. Thread-safe. */
public final class IncidentReports {

  private final ScanContext.Services services;
  private final Incidents incidents;
  private final LogProofs proofs;

  IncidentReports(ScanContext.Services services, Incidents incidents, LogProofs proofs) {
    this.services = services;
    this.incidents = incidents;
    this.proofs = proofs;
  }

  public Result<IncidentReportResponse> create(Call call, IncidentRequest request) throws Exception {
    EventStore store = services.store();
    String job = ScanJobs.idOf(request.after());
    IncidentScanner.Outcome outcome = incidents.scan(call, incidents.require(call, request.id()), job).orElse(null);
    if (outcome == null) {
      return new Result<>(new IncidentReportResponse("", false, job, null), store.state().position());
    }
    IncidentScan.Result scan = outcome.scan();
    // A decision on nothing but hidden items would show that there are some.
    Set<Long> shown = scan.itemsAndCredentials().values().stream().map(IncidentItem::resolution)
        .filter(Objects::nonNull)
        .map(IncidentEvent::position).filter(Objects::nonNull).map(Position::sequence).collect(Collectors.toSet());
    List<Long> steps = scan.incident().steps().stream().filter(entry -> scan.isAuthoritative() || shown.contains(entry)
        || entry == scan.incident().steps().getFirst().longValue() || entry == scan.incident().closingEntry()).toList();
    IncidentReport report = new IncidentReport(IncidentReport.FORMAT, scan.summary(), withoutRanges(scan.sortedItems()),
        scan.notes(),
        new Position(store.state().position().clusterEpoch(), scan.sequence()), services.clock().instant(),
        proofs.proveAll(steps, call.deadline()), withoutRanges(scan.credentials().values()));
    String page = ReportPage.render(report, scan.summary(), proofs.logKeyId());
    String signature = Base64.getEncoder().encodeToString(store.keys().signIncidentReport(page.getBytes(UTF_8)));
    return new Result<>(new IncidentReportResponse(page + "<!-- signature " + signature + " -->\n",
        !scan.summary().isOpen(), "", null), store.state().position());
  }

  /** A report is passed on to people who may not read the secrets, and must not reveal the length of a password. */
  private static List<IncidentItem> withoutRanges(Collection<IncidentItem> items) {
    return items.stream().map(item -> item.with(item.places().stream()
        .map(at -> new CredentialPlace(at.path(), at.version(), at.key(), at.field(), "", 0, 0, 0, false, false))
        .distinct().toList(), item.covered())).toList();
  }
}
