package io.spike.nexus.api.spike;

import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.freeze.MoveCancellation;
import io.spike.nexus.freeze.MoveStart;
import java.util.List;

/** HTTP routes for a planned move of the whole cluster. */
public final class MoveRoutes {

  private MoveRoutes() {}

  public static List<SpikeRoute<?>> of(MoveStart start, MoveCancellation cancellation) {
    return List.of(SpikeRoute.route(OperatorEndpoints.START_MOVE, start::start),
        SpikeRoute.route(OperatorEndpoints.CANCEL_MOVE, cancellation::cancel));
  }
}
