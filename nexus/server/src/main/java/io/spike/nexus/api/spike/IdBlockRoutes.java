package io.spike.nexus.api.spike;

import io.spike.api.BlockIdRequest;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.nexus.block.IdBlocks;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.incident.TrackedIdBlocks;
import io.spike.nexus.token.TokenRevocations;
import java.util.List;
import java.util.function.Function;

/** HTTP routes for blocking SPIFFE IDs. */
public final class IdBlockRoutes {

  private IdBlockRoutes() {}

  /** A block is audited under the same path as a revocation of the ID's tokens, so its tenant's auditors see it. */
  public static List<SpikeRoute<?>> of(IdBlocks blocks, IncidentServices incidents, TokenRevocations revocations) {
    TrackedIdBlocks tracked = new TrackedIdBlocks(blocks, incidents.subjects, incidents.incidents);
    Function<BlockIdRequest, String> resource = request -> blocks.findId(request.id()).map(revocations::resource)
        .orElse(Routes.BLOCKED_IDS);
    return List.of(
        SpikeRoute.route(AuthEndpoints.BLOCK_ID, tracked::block).authorizedOn(resource),
        SpikeRoute.route(AuthEndpoints.UNBLOCK_ID, tracked::unblock).authorizedOn(resource),
        SpikeRoute.route(AuthEndpoints.LIST_BLOCKED_IDS, (call, _) -> blocks.list(call)));
  }
}
