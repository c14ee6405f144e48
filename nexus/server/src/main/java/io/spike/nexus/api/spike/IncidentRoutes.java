package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Routes;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.incident.Incidents;
import java.util.List;

/** HTTP routes for incidents. No access record names a subject, which may be a path. */
public final class IncidentRoutes {

  private IncidentRoutes() {}

  public static List<SpikeRoute<?>> of(IncidentServices services) {
    Incidents incidents = services.incidents;
    return List.of(
        route(IncidentEndpoints.OPEN_INCIDENT, incidents::open),
        route(IncidentEndpoints.PREVIEW_INCIDENT, incidents::preview),
        route(IncidentEndpoints.OPEN_VALUE_INCIDENT, services.leaks::open).authorizedBeforeBodyOn(Routes.INCIDENTS)
            .auditedAs(_ -> Routes.INCIDENTS + "?value"),
        route(IncidentEndpoints.LIST_INCIDENTS, incidents::list),
        route(IncidentEndpoints.GET_INCIDENT, incidents::get).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.PLAN_REPLACEMENT, services.replacements::plan)
            .auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.PLAN_REWRITE, services.replacements::rewrite)
            .auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.RESOLVE_INCIDENT, incidents::resolve).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.CLOSE_INCIDENT, incidents::close).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.DISCARD_INCIDENT, incidents::discard).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.PREVIEW_MARKS, services.marks::preview).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.PLAN_MARKS, services.marks::plan).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.REPORT_INCIDENT, services.reports::create).auditedAs(request -> subject(request.id())),
        route(IncidentEndpoints.ACKNOWLEDGE_GAPS, services.acknowledgments::add));
  }

  /** Text that is no ID may be a pasted credential. */
  private static String subject(String id) {
    return Routes.INCIDENTS + "?" + (Incidents.isId(id) ? id : "");
  }
}
