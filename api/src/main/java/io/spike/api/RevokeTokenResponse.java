package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of revoking one token, which may have ended before.
 *
 * @param spiffeId the token's identity
 * @param warnings why tokens that were created from it may still be valid
 * @param err null on success
 */
@Json
public record RevokeTokenResponse(String spiffeId, @OmitEmpty List<String> warnings, @Nullable ErrorCode err) {}
