package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A renewed token's lifetime.
 *
 * @param expires when the token now expires; no later than before once it has reached its maximum TTL
 */
@Json
public record RenewTokenResponse(Instant expires, @Nullable ErrorCode err) {}
