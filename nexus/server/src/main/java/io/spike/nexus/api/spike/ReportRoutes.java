package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.AsOf;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.Reports;
import io.spike.nexus.inspect.access.PolicySimulation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for three audit reports: what changed between two times, why a request was denied, and what a policy
 * change would do.
 */
public final class ReportRoutes {

  private final Reports reports;

  private ReportRoutes(Reports reports) {
    this.reports = reports;
  }

  public static List<SpikeRoute<?>> of(Reports reports) {
    ReportRoutes routes = new ReportRoutes(reports);
    return List.of(
        route(AuditEndpoints.AUDIT_DIFF, routes::diff).validatedBy(ReportRoutes::validationError),
        route(AuditEndpoints.AUDIT_WHY,
            (call, request) -> reports.denialExplainer().explainDenial(call, request.reference()))
            .validatedBy(request -> request.reference().isEmpty() ? "reference must not be empty" : null),
        route(PolicyEndpoints.SIMULATE_POLICIES, routes::simulate).validatedBy(ReportRoutes::validationError));
  }

  private static @Nullable String validationError(DiffRequest request) {
    try {
      AsOf.parse(request.from());
    } catch (IllegalArgumentException e) {
      return "from: " + e.getMessage();
    }
    try {
      parseOptionalAsOf(request.to());
    } catch (IllegalArgumentException e) {
      return "to: " + e.getMessage();
    }
    return request.next() < 0 ? "next must not be negative" : null;
  }

  private static Optional<AsOf> parseOptionalAsOf(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(AsOf.parse(text));
  }

  private Result<DiffAnswer> diff(Call call, DiffRequest request) throws Exception {
    return reports.changeReport().between(call, AsOf.parse(request.from()), parseOptionalAsOf(request.to()),
        request.next());
  }

  private static @Nullable String validationError(SimulateRequest request) {
    return request.policies().stream().filter(policy -> PolicyRoutes.draft(policy).validationError() != null)
        .findFirst()
        .map(policy -> "policy '" + policy.name() + "': " + PolicyRoutes.draft(policy).validationError()).orElse(null);
  }

  private Result<SimulateAnswer> simulate(Call call, SimulateRequest request) throws Exception {
    PolicySimulation.Change change = new PolicySimulation.Change(
        request.policies().stream().map(PolicyRoutes::draft).toList(),
        request.deleted());
    return reports.simulation().run(call, change, request.since(), request.after());
  }
}
