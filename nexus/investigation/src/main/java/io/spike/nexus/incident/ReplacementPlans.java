package io.spike.nexus.incident;

import io.spike.api.ReplacementPlan;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.ReplacementPlanResponse;
import io.spike.api.RewritePlan;
import io.spike.api.RewritePlanRequest;
import io.spike.api.RewritePlanResponse;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.RecordedReads;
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

  private record Rewrite(RewritePlan plan, RecordedReads reads) {}

  private interface Planning<T> {
    T run(ReplacementPlanner planner) throws Exception;
  }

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
    List<ReplacementPlan> plans = afterScan(call, id, planner -> planner.plan(request));
    if (plans.isEmpty() && !request.credential().isEmpty()) {
      throw notFound(id);
    }
    return plans;
  }

  public Result<RewritePlanResponse> rewrite(Call call, RewritePlanRequest request) throws Exception {
    IncidentId id = incidents.require(call, request.id());
    String job = ScanJobs.idOf(request.after());
    Rewrite done = jobs.poll(call.principal(), job, List.of(Rewrite.class, id.toString(), request.credential()), false,
        Rewrite.class, () -> {
          RecordedReads reads = new RecordedReads(services.store(), services.metadata(), call);
          return new Rewrite(
              afterScan(call, id, planner -> planner.rewrite(request, reads)).orElseThrow(() -> notFound(id)), reads);
        }).orElse(null);
    if (done != null) {
      done.reads.recordIn(call);
    }
    return new Result<>(
        done == null ? new RewritePlanResponse(null, job, null) : new RewritePlanResponse(done.plan, "", null),
        services.store().state().position());
  }

  private <T> T afterScan(Call call, IncidentId id, Planning<T> planning) throws Exception {
    List<T> attempts = new ArrayList<>();
    var _ = scanner.update(id, call.principal(), IncidentScan.Depth.COMPLETE, scan -> attempts.add(
        services.trail().runAsNode((indexReader, view) -> planning.run(newPlanner(call, scan, indexReader, view)))));
    return attempts.getLast();
  }

  private static Failure notFound(IncidentId id) {
    return Failure
        .notFound("the incident has no credential with this ID that you may see; see 'spike incident get " + id + "'");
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
