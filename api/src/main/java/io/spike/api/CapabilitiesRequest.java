package io.spike.api;

/**
 * {@code POST /v1/acl/capabilities}, which returns a {@link CapabilitiesResponse}.
 *
 * @param path a secret's path, which need not exist; empty for the operations that do not concern one secret
 */
@Json(required = {})
public record CapabilitiesRequest(@OmitEmpty String path) {}
