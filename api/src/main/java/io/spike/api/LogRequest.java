package io.spike.api;

/**
 * {@code POST /v1/audit/log}, which returns a {@link LogAnswer}.
 *
 * @param from the first sequence number to scan; 0 means 1
 * @param to the last sequence number; 0 means the newest
 * @param kind an entry kind from docs/reference/verify.md; empty for all
 */
@Json(required = {})
public record LogRequest(long from, long to, String kind) {}
