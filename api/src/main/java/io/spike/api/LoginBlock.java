package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A subject that an issuer blocks, or once blocked.
 *
 * @param subject the value of the issuer's subject claim; case is ignored
 * @param unblockedAt when the block was lifted; absent while it holds. Earlier tokens stay invalid
 */
@Json(strict = "a block")
public record LoginBlock(String subject, @OmitEmpty @Nullable Instant unblockedAt) {}
