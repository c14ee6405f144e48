package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster is frozen, and all its changes are at the backup target.
 *
 * @param finalPosition the position that the restore must reach
 * @param target the backup target, as the responding node names it
 * @param warnings clauses about unfinished rotations and missing audit records
 * @param err null on success
 */
@Json
public record StartMoveResponse(@Nullable Position finalPosition, String target, @OmitEmpty List<String> warnings,
    @Nullable ErrorCode err) {}
