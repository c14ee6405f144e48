package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The state after versions were deleted, undeleted or destroyed.
 *
 * @param currentVersion the version that a get reads by default; 0 for none
 * @param err null on success
 * @param warning set if the change affects keys that a rotation rule manages
 */
@Json
public record RemoveVersionsAnswer(long currentVersion, @Nullable ErrorCode err, @OmitEmpty String warning) {}
