package io.spike.api;

/**
 * A request to raise the feature level.
 *
 * @param force whether to accept the unsafe system settings that hold the level
 */
@Json
public record UpgradeFinalizeRequest(@OmitEmpty boolean force) {}
