package io.spike.api;

/**
 * Removes a subject's grant on exactly one path.
 *
 * @param subject as in {@link GrantAccessRequest}
 * @param path as in {@link GrantAccessRequest}
 */
@Json
public record RevokeAccessRequest(String subject, String path) {}
