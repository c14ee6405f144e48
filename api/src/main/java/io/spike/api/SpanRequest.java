package io.spike.api;

/**
 * {@code POST /v1/audit/span}, which returns an {@link AuditSpan}.
 *
 * @param first the first sequence number, from 1
 * @param last the last sequence number; at most {@link Limits#MAX_LOG_ENTRIES} entries in total
 * @param support whether the response may have {@link AuditSpan#support()}, which older clients reject
 */
@Json
public record SpanRequest(@JsonField(min = 1) long first, long last, @OmitEmpty boolean support) {}
