package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link RewritePlanRequest}.
 *
 * @param plan null while the scan is running
 * @param next while the scan is running, the {@code after} with which to repeat the request; otherwise empty
 * @param err null on success
 */
@Json
public record RewritePlanResponse(@OmitEmpty @Nullable RewritePlan plan, @OmitEmpty String next,
    @Nullable ErrorCode err) {}
