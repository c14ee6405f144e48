package io.spike.api;

/**
 * {@code POST /v1/audit/prove}, which returns an {@link AuditBundle}.
 *
 * @param sequence the entry's sequence number, from 1; 0 if absent
 */
@Json
public record ProveRequest(@JsonField(min = 1) long sequence) {}
