package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/retention}, request and answer: how long the log tells of a tenant's answers and denials.
 *
 * @param tenant name; empty for what belongs to none
 * @param answers days that records of answers stay, 0 for ever; null in a request that does not change it
 * @param denials the same of denials
 * @param err null on success
 */
@Json
public record Retention(String tenant, @OmitEmpty @JsonField(min = 0, max = 36500) @Nullable Long answers,
    @OmitEmpty @JsonField(min = 0, max = 36500) @Nullable Long denials, @Nullable ErrorCode err) {}
