package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Routes;
import io.spike.api.StartAccessRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.nexus.grant.AccessLists;
import io.spike.nexus.grant.AccessStarts;
import io.spike.nexus.grant.Grants;
import io.spike.nexus.grant.OnDemandAccess;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.store.policy.ReservedPaths;
import java.util.List;

/** HTTP routes for granting, revoking and listing access by name. They need the same authority as those for policies. */
public final class AccessRoutes {

  private AccessRoutes() {}

  public static List<SpikeRoute<?>> of(Grants grants, AccessLists lists, OnDemandAccess onDemand,
      AccessStarts starts, SubjectLookup subjects) {
    return List.of(
        route(PolicyEndpoints.GRANT_ACCESS, grants::grant).authorizedOn(ReservedPaths.ACL)
            .validatedBy(request -> request.isLimited()
                ? "send a grant with a time limit to " + Routes.LIMITED_ACCESS
                    + ", which no server takes for a permanent one"
                : null),
        route(PolicyEndpoints.GRANT_LIMITED_ACCESS, grants::grant).authorizedOn(ReservedPaths.ACL)
            .validatedBy(request -> request.isLimited() ? null : "timeLimit or forSeconds is required"),
        route(PolicyEndpoints.START_ACCESS, onDemand::start).auditedAs(StartAccessRequest::path)
            .validatedBy(OnDemandAccess::validationError),
        route(PolicyEndpoints.LIST_OWN_ON_DEMAND, onDemand::listOwn),
        route(PolicyEndpoints.LIST_STARTS, starts::list).authorizedOn(ReservedPaths.ACL)
            .auditedAs(request -> request.path().isEmpty() ? ReservedPaths.ACL : request.path()),
        route(PolicyEndpoints.PREVIEW_GRANT, grants::preview).authorizedOn(ReservedPaths.ACL),
        route(PolicyEndpoints.REVOKE_ACCESS, grants::revoke).authorizedOn(ReservedPaths.ACL),
        route(PolicyEndpoints.LIST_ACCESS, lists::list).authorizedOn(ReservedPaths.ACL)
            .auditedAs(request -> request.path().isEmpty() ? ReservedPaths.ACL : request.path()),
        route(PolicyEndpoints.RESOLVE_SUBJECT, subjects::describe));
  }
}
