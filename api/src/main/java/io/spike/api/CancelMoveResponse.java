package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster is not frozen.
 *
 * @param wasFrozen false if there was no move to cancel
 * @param warnings clauses about what {@code force} has overridden
 * @param err null on success
 */
@Json
public record CancelMoveResponse(boolean wasFrozen, @OmitEmpty List<String> warnings, @Nullable ErrorCode err) {}
