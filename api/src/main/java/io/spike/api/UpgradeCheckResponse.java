package io.spike.api;

import java.util.List;

/**
 * A page of the upgrade checks.
 *
 * @param findings can be empty although more pages follow
 * @param next the cursor for the next page; 0 for the last
 */
@Json
public record UpgradeCheckResponse(List<UpgradeFinding> findings, int next) {}
