package io.spike.api;

/**
 * {@code POST /v1/audit/consistency}, which returns a {@link ConsistencyProof}.
 *
 * @param size the number of entries that the older head covers, at least 1; 0 if absent
 * @param to the number of entries that the newer head covers; 0 for the latest signed head
 */
@Json
public record ConsistencyRequest(@JsonField(min = 1) long size, @OmitEmpty long to) {}
