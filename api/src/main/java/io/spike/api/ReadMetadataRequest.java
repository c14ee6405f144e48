package io.spike.api;

/**
 * {@code POST /v1/secrets/metadata/read}, which returns a {@link ReadMetadataResponse}.
 *
 * @param path as sent, not validated here
 */
@Json
public record ReadMetadataRequest(String path) {}
