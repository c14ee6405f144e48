package io.spike.api;

/**
 * A request for one page of the upgrade checks.
 *
 * @param cursor {@code next} of the previous page; 0 for the first
 */
@Json
public record UpgradeCheckRequest(int cursor) {}
