package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/store/secrets}, which returns an {@link EmptyAnswer}.
 *
 * @param path as sent, not validated here; empty if absent
 * @param values null if absent or null, which SPIKE stores as an empty version
 */
@Json(required = "path")
public record PutSecretRequest(String path, @Nullable SecretValues values) {}
