package io.spike.cli.audit;

import io.spike.api.Incident;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.ReplacementPlan;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.ReplacementPlanResponse;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.command.Console;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The requests of the incident commands that wait for a scan. */
record IncidentCalls(SpikeClient client, Console console) {

  /** A finished scan. */
  record Scan(Incident incident, IncidentResponse response) {

    List<IncidentItem> items() {
      return response.items();
    }
  }

  Scan get(String id) {
    return scan(after -> client.call(IncidentEndpoints.GET_INCIDENT, new IncidentRequest(id, "", after)));
  }

  Scan preview(OpenIncidentRequest request) {
    return scan(after -> client.call(IncidentEndpoints.PREVIEW_INCIDENT, request.after(after)));
  }

  Scan close(String id, String reason) {
    return scan(after -> client.call(IncidentEndpoints.CLOSE_INCIDENT, new IncidentRequest(id, reason, after)));
  }

  Scan discard(String id, String reason) {
    return scan(after -> client.call(IncidentEndpoints.DISCARD_INCIDENT, new IncidentRequest(id, reason, after)));
  }

  /** The credentials that a rule has rotated, and that still have copies. */
  List<ReplacementPlan> listRotated(String id) {
    return await(
        after -> client.call(IncidentEndpoints.PLAN_REPLACEMENT, new ReplacementPlanRequest(id, "", "", after)),
        ReplacementPlanResponse::next).plans();
  }

  private Scan scan(Function<String, IncidentResponse> send) {
    try (ScanProgressLine line = new ScanProgressLine(console)) {
      IncidentResponse response = await(after -> {
        IncidentResponse latest = send.apply(after);
        line.show(latest.progress());
        return latest;
      }, IncidentResponse::next);
      return new Scan(Objects.requireNonNull(response.incident()), response);
    }
  }

  <R> R await(Function<String, R> send, Function<R, String> next) {
    R response = send.apply("");
    if (!next.apply(response).isEmpty())
      console.hint("scanning the audit records and the secrets");
    while (!next.apply(response).isEmpty())
      response = send.apply(next.apply(response));
    return response;
  }
}
