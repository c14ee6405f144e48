package io.spike.api;

import java.util.List;

/**
 * A page of the upgrade checks.
 *
 * @param findings can be empty although more pages follow
 * @param next the cursor for the next page; 0 for the last
 * @param level the highest feature level of the responding node, which determines the checks that it knows
 */
@Json
public record UpgradeCheckResponse(List<UpgradeFinding> findings, int next, int level) {}
