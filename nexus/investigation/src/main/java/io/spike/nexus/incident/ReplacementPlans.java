package io.spike.nexus.incident;

import io.spike.api.ReplacementPlan;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.ReplacementPlanResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.store.index.IndexReader;
import java.util.ArrayList;
import java.util.List;

/** Plans where a credential's new value may go. The client writes it with ordinary requests. Thread-safe. */
public final class ReplacementPlans {

  private final ScanContext.Services services;
  private final AccessRules rules;
  private final Incidents incidents;
  private final IncidentScanner scanner;
  private final ScanJobs jobs;

  ReplacementPlans(ScanContext.Services services, AccessRules rules, Incidents incidents, IncidentScanner scanner,
      ScanJobs jobs) {
    this.services = services;
    this.rules = rules;
    this.incidents = incidents;
    this.scanner = scanner;
    this.jobs = jobs;
  }

  public Result<ReplacementPlanResponse> plan(Call call, ReplacementPlanRequest request) throws Exception {
    IncidentId id = incidents.require(call, request.id());
    String job = ScanJobs.idOf(request.after());
    // The job's key outlives its work, so it must not have the value.
    return new Result<>(jobs.poll(call.principal(), job,
        new ReplacementPlanRequest(id.toString(), request.credential(), "", ""), false,
        ReplacementPlanResponse.class, () -> new ReplacementPlanResponse(scanAndPlan(call, id, request), "", null))
        .orElseGet(() -> new ReplacementPlanResponse(List.of(), job, null)), services.store().state().position());
  }

  private List<ReplacementPlan> scanAndPlan(Call call, IncidentId id, ReplacementPlanRequest request) throws Exception {
    List<ReplacementPlan> plans = new ArrayList<>();
    var _ = scanner.update(id, call.principal(), IncidentScan.Depth.COMPLETE, scan -> {
      plans.clear();
      plans.addAll(services.trail()
          .runAsNode((indexReader, view) -> newPlanner(call, scan, indexReader, view).plan(request)));
    });
    if (plans.isEmpty() && !request.credential().isEmpty()) {
      throw Failure.notFound(
          "the incident has no credential with this ID that you may see; see 'spike incident get " + id + "'");
    }
    return plans;
  }

  private ReplacementPlanner newPlanner(Call call, IncidentScan.Result result, IndexReader indexReader, ReadView view) {
    StoredIncident incident = result.incident();
    Suspects suspects = new Suspects(incident, services.issuers(), new EntryNames(services.store()));
    ScanContext scan = new ScanContext(services, incident, call.principal(), indexReader,
        services.exposure().values(call.principal(), view, indexReader, incident.id.scope(),
            new SecretEvidence(services.store(), suspects.authors()).suspectMarks()),
        Clocks.nanos(services.clock()));
    return new ReplacementPlanner(scan, result.credentials(), suspects,
        new PlaceReaders(scan, result.items(), rules, call, view));
  }
}
