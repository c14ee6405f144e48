package io.spike.api;

/**
 * Lists the incidents that the caller may see.
 *
 * @param after {@code next} of the previous response
 */
@Json
@OmitEmpty
public record ListIncidentsRequest(String after) {}
