package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/recording}, request and answer: how answers to callers of a tenant are recorded.
 *
 * @param tenant name
 * @param mode {@code folded}, {@code full} or {@code strict}; empty in a request that changes nothing
 * @param err null on success
 */
@Json(required = "tenant")
public record Recording(String tenant, @JsonField(oneOf = {"", "folded", "full", "strict"}) String mode,
    @Nullable ErrorCode err) {}
