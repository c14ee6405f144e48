package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The values of one version.
 *
 * @param data the keys and values; null on errors, and for a version that was written without values
 * @param err null on success
 */
@Json
public record GetSecretAnswer(@Nullable SecretValues data, @Nullable ErrorCode err) {}
