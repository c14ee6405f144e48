package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The incident about a subject.
 *
 * @param id its ID
 * @param existing whether it was already open
 * @param err null on success
 */
@Json
public record OpenIncidentResponse(String id, @OmitEmpty boolean existing, @Nullable ErrorCode err) {}
