package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The response to an {@link ImportCipherKeyRequest}.
 *
 * @param imported false if the tenant already had the key, and on errors
 * @param err null on success
 */
@Json
public record ImportCipherKeyAnswer(boolean imported, @Nullable ErrorCode err) {}
