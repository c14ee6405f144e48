package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's transit keys.
 *
 * @param names their names
 */
@Json
public record ListTransitKeysResponse(List<String> names, @Nullable ErrorCode err) {}
