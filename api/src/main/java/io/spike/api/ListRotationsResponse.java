package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of rotation rules.
 *
 * @param rotations in the order of their paths
 * @param next the cursor for the next page; empty for the last
 * @param skippedTenants the sealed and suspended tenants, whose rules are missing
 * @param err null on success
 */
@Json
public record ListRotationsResponse(List<Rotation> rotations, String next, @OmitEmpty List<String> skippedTenants,
    @Nullable ErrorCode err) {}
