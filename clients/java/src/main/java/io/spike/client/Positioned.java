package io.spike.client;

import io.spike.api.Position;
import org.jspecify.annotations.Nullable;

/**
 * A response with the log position that it reflects.
 *
 * @param position null if the node reported none
 */
public record Positioned<R>(R response, @Nullable Position position) {}
