package io.spike.nexus.api.spike;

import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.compromise.CompromiseRecovery;
import io.spike.nexus.seal.KeeperCountChange;
import java.util.List;

/** HTTP routes for changing the number of Keepers, and for recovering from a compromise. */
public final class RekeyRoutes {

  private RekeyRoutes() {}

  public static List<SpikeRoute<?>> of(KeeperCountChange keepers, CompromiseRecovery recovery) {
    return List.of(
        SpikeRoute.route(OperatorEndpoints.KEEPER_COUNT, keepers::apply)
            .validatedBy(KeeperCountChange::validationError),
        SpikeRoute.route(OperatorEndpoints.COMPROMISE_CHECK, recovery::check),
        SpikeRoute.route(OperatorEndpoints.COMPROMISE_RECOVER, recovery::start));
  }
}
