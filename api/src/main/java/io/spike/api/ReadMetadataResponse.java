package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A secret's own metadata.
 *
 * @param currentVersion the version that a get reads by default; 0 if none is live
 * @param settings without the defaults of the tenant and the cluster
 * @param err null on success
 */
@Json
public record ReadMetadataResponse(long currentVersion, SecretSettings settings, @Nullable ErrorCode err) {}
