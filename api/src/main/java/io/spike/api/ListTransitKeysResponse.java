package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's transit keys.
 *
 * @param names their names, each after its mount path unless that is {@code transit/}; only of the mounts that the caller may list
 */
@Json
public record ListTransitKeysResponse(List<String> names, @Nullable ErrorCode err) {}
