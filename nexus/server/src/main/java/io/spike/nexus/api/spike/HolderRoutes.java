package io.spike.nexus.api.spike;

import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.holder.Holders;
import java.util.List;

/** HTTP routes for the holders of recovery shards. */
public final class HolderRoutes {

  private HolderRoutes() {}

  public static List<SpikeRoute<?>> of(Holders holders) {
    return List.of(SpikeRoute.route(OperatorEndpoints.LIST_HOLDERS, (call, _) -> holders.list(call)),
        SpikeRoute.route(OperatorEndpoints.ADD_HOLDER, holders::add),
        SpikeRoute.route(OperatorEndpoints.REMOVE_HOLDERS, holders::remove),
        SpikeRoute.route(OperatorEndpoints.SET_HOLDER_THRESHOLD, holders::setThreshold),
        SpikeRoute.route(OperatorEndpoints.CHALLENGE_HOLDER, holders::challenge),
        SpikeRoute.route(OperatorEndpoints.CONFIRM_HOLDER, holders::confirm),
        SpikeRoute.route(OperatorEndpoints.APPROVE_HOLDERS, holders::approve));
  }
}
