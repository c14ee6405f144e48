package io.spike.nexus.api.spike;

import io.spike.api.UpgradeCheckRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.upgrade.UpgradeChecks;
import io.spike.nexus.upgrade.Upgrades;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for checking and finalizing an upgrade. */
public final class UpgradeRoutes {

  private UpgradeRoutes() {}

  public static List<SpikeRoute<?>> of(Upgrades upgrades, UpgradeChecks checks) {
    return List.of(SpikeRoute.route(OperatorEndpoints.UPGRADE_STATUS, (call, _) -> upgrades.status(call)),
        SpikeRoute.route(OperatorEndpoints.UPGRADE_CHECK, (call, request) -> checks.check(call, request.cursor()))
            .validatedBy(UpgradeRoutes::validationError),
        SpikeRoute.route(OperatorEndpoints.UPGRADE_FINALIZE,
            (call, request) -> upgrades.finalizeUpgrade(call, request.force(), request.level())));
  }

  private static @Nullable String validationError(UpgradeCheckRequest request) {
    return request.cursor() < 0 ? "cursor must be 0, or 'next' of the previous page" : null;
  }
}
