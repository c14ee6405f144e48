package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A tenant's access recording mode: the request and response of {@code POST /v1/audit/recording}.
 *
 * @param tenant the tenant's name; empty for the system tenant
 * @param mode {@code folded}, {@code full} or {@code strict}; empty in a request that changes nothing
 * @param err null on success
 */
@Json(required = "tenant")
public record Recording(String tenant, @JsonField(oneOf = {"", "folded", "full", "strict"}) String mode,
    @Nullable ErrorCode err) {}
