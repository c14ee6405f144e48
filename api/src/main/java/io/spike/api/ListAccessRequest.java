package io.spike.api;

/**
 * Asks who has access to what.
 *
 * @param subject as in {@link GrantAccessRequest}; empty for everyone
 * @param path as in {@link GrantAccessRequest}; empty for everything that the caller administers or audits
 */
@Json(required = {})
@OmitEmpty
public record ListAccessRequest(String subject, String path) {}
