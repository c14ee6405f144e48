package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The response to an {@link ImportSecretRequest}, including a dry run.
 *
 * @param imported false if the version already existed, and on errors
 * @param err null on success
 */
@Json
public record ImportSecretAnswer(boolean imported, @Nullable ErrorCode err) {}
