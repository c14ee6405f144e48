package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a policy gives access, unless that is always.
 *
 * @param until when it ends, in whole seconds
 * @param onDemandSeconds if set, the policy gives no access, but each grantee can start that access for at most this long
 * @param reason why it was given, in up to 500 bytes
 */
@Json
public record TimeLimit(@OmitEmpty @Nullable Instant until, @OmitEmpty long onDemandSeconds,
    @OmitEmpty String reason) {}
