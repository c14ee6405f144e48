package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * What readers get after versions were deleted, brought back or destroyed.
 *
 * @param currentVersion the version that a get without a number reads; 0 for none
 * @param err null on success
 */
@Json
public record RemoveVersionsAnswer(long currentVersion, @Nullable ErrorCode err) {}
