package io.spike.api;

/**
 * Selects grants by their paths.
 *
 * @param path as in {@link GrantAccessRequest}; empty for all
 */
@Json
public record AccessPathRequest(@OmitEmpty String path) {}
