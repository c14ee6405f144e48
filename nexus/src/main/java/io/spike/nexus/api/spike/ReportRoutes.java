package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.AsOf;
import io.spike.api.DiffAnswer;
import io.spike.api.DiffRequest;
import io.spike.api.Routes;
import io.spike.api.SimulateAnswer;
import io.spike.api.SimulateRequest;
import io.spike.api.WhyAnswer;
import io.spike.api.WhyRequest;
import io.spike.api.wire.ReportCodecs;
import io.spike.api.wire.SimulateCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.inspect.Reports;
import io.spike.nexus.inspect.Simulation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ours: reports on the log. */
final class ReportRoutes {

  private final Reports reports;

  private ReportRoutes(Reports reports) {
    this.reports = reports;
  }

  static List<SpikeRoute> of(Reports reports) {
    ReportRoutes routes = new ReportRoutes(reports);
    return List.of(post(Routes.AUDIT_DIFF, json(Operation.LOG_READ, ReportCodecs.DIFF_REQUEST::decode,
        _ -> Routes.AUDIT_DIFF, routes::diff, Responses::empty).checked(ReportRoutes::fault)),
        post(Routes.AUDIT_WHY, json(Operation.AUDIT_QUERY, ReportCodecs.WHY_REQUEST::decode, _ -> Routes.AUDIT_WHY,
            routes::why, Responses::empty)
            .checked(request -> request.reference().isEmpty() ? "reference must not be empty" : null)),
        post(Routes.POLICY_SIMULATE, json(Operation.AUDIT_QUERY, SimulateCodecs.REQUEST::decode,
            _ -> Routes.POLICY_SIMULATE, routes::simulate, Responses::empty).checked(ReportRoutes::fault)));
  }

  private static @Nullable String fault(DiffRequest request) {
    try {
      AsOf.parse(request.from());
    } catch (IllegalArgumentException e) {
      return "from: " + e.getMessage();
    }
    try {
      moment(request.to());
    } catch (IllegalArgumentException e) {
      return "to: " + e.getMessage();
    }
    return request.next() < 0 ? "next must not be negative" : null;
  }

  private static Optional<AsOf> moment(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(AsOf.parse(text));
  }

  private HttpResponse diff(Call call, DiffRequest request) throws Exception {
    Result<DiffAnswer> answer = reports.differences().between(call, AsOf.parse(request.from()), moment(request.to()),
        request.next());
    return Responses.json(ReportCodecs.DIFF_ANSWER.encode(answer.value()), answer.position());
  }

  private HttpResponse why(Call call, WhyRequest request) throws Exception {
    Result<WhyAnswer> answer = reports.reasons().why(call, request.reference());
    return Responses.json(ReportCodecs.WHY_ANSWER.encode(answer.value()), answer.position());
  }

  private static @Nullable String fault(SimulateRequest request) {
    return request.policies().stream().filter(policy -> PolicyRoutes.draft(policy).fault() != null).findFirst()
        .map(policy -> "policy '" + policy.name() + "': " + PolicyRoutes.draft(policy).fault()).orElse(null);
  }

  private HttpResponse simulate(Call call, SimulateRequest request) throws Exception {
    Simulation.Change change = new Simulation.Change(request.policies().stream().map(PolicyRoutes::draft).toList(),
        request.deleted());
    Result<SimulateAnswer> answer = reports.simulation().run(call, change, request.since(), request.after());
    return Responses.json(SimulateCodecs.ANSWER.encode(answer.value()), answer.position());
  }
}
