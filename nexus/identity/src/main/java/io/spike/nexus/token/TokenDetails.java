package io.spike.nexus.token;

import java.util.Map;
import java.util.OptionalLong;

/**
 * What a lookup shows about a valid token, which is nothing that authenticates. Times are nanoseconds.
 *
 * @param accessor empty for a batch token
 * @param creationTtl the TTL that it was issued with
 * @param renewedAt the time of its last renewal
 * @param metadata the role of its login, under the key that Vault uses for that kind of login
 */
public record TokenDetails(Token token, String accessor, long creationTtl, OptionalLong renewedAt,
    Map<String, String> metadata) {}
