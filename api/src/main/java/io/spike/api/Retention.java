package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A tenant's audit retention: the request and response of {@code POST /v1/audit/retention}.
 *
 * @param tenant the tenant's name; empty for records that belong to no tenant
 * @param answers days to retain access records, 0 for no limit; null in a request that leaves it unchanged
 * @param denials days to retain denials, likewise
 * @param err null on success
 * @param keepSummary whether the summary of who read which version outlives expired access records; null in a request
 *     that leaves it unchanged, and in a response if it does not
 */
@Json
public record Retention(String tenant, @OmitEmpty @JsonField(min = 0, max = 36500) @Nullable Long answers,
    @OmitEmpty @JsonField(min = 0, max = 36500) @Nullable Long denials, @Nullable ErrorCode err,
    @OmitEmpty @Nullable Boolean keepSummary) {}
