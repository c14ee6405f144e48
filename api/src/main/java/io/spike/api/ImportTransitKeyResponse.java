package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * What the import of a transit key changed, or would change.
 *
 * @param created whether the key is new
 * @param addedVersions how many versions are new
 * @param firstVersion the oldest version that the key has afterwards
 * @param settingsChanged whether an existing key takes other settings from the request
 * @param settingsDiffer whether the key keeps other settings than the request's, because it was configured or trimmed in this cluster
 */
@Json
public record ImportTransitKeyResponse(boolean created, int addedVersions, int firstVersion, boolean settingsChanged,
    boolean settingsDiffer, @Nullable ErrorCode err) {}
