package io.spike.api;

/**
 * A request to raise the feature level.
 *
 * @param force whether to accept the unsafe system settings that hold the level
 * @param level the highest level to raise it to, so that a repeated request goes no further; 0 for no limit
 */
@Json
public record UpgradeFinalizeRequest(@OmitEmpty boolean force, @OmitEmpty int level) {}
