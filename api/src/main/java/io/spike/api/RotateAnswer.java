package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link RotateRequest}.
 *
 * @param epoch the current key's epoch, unsigned; 0 on errors
 * @param rotation the progress as a clause; null if complete, and on errors
 * @param err null on success
 */
@Json
public record RotateAnswer(long epoch, @OmitEmpty @Nullable String rotation, @Nullable ErrorCode err) {}
