package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A secret's rotation after a change.
 *
 * @param rotation null if it has no rule
 * @param err null on success
 */
@Json
public record RotationResponse(@OmitEmpty @Nullable Rotation rotation, @Nullable ErrorCode err) {}
