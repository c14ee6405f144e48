package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of revoking all tokens of an identity.
 *
 * @param revokedUntil the time of the revocation
 * @param otherSubjects the other subjects that the login's account has used, whose tokens are revoked too
 * @param err null on success
 */
@Json
public record RevokeTokensResponse(Instant revokedUntil, @OmitEmpty List<String> otherSubjects,
    @Nullable ErrorCode err) {}
