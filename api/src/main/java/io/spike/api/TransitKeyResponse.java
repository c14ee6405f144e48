package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a transit key.
 *
 * @param derived whether each context gets a key of its own
 * @param deletionAllowed whether the key can be deleted
 * @param autoRotateSeconds the time between automatic rotations; 0 for none
 */
@Json
public record TransitKeyResponse(boolean derived, boolean deletionAllowed, long autoRotateSeconds,
    @Nullable ErrorCode err) {}
