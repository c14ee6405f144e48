package io.spike.api;

/**
 * Names a transit key.
 *
 * @param tenant the tenant that owns it; empty for the system tenant
 * @param name its name, after its mount path unless that is {@code transit/}; ignored in a list request
 */
@Json
public record TransitKeyRequest(@OmitEmpty String tenant, @OmitEmpty String name) {}
