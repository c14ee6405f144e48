package io.spike.api;

/**
 * How long a client may keep its copy.
 *
 * @param keepMillis counted from when the client sent the request
 */
@Json
public record OfflineCopyResponse(long keepMillis) {}
