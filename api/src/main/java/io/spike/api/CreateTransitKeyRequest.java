package io.spike.api;

/**
 * Creates a transit key.
 *
 * @param tenant the tenant that owns it; empty for the system tenant
 * @param name its name, after its mount path unless that is {@code transit/}
 * @param derived whether each context gets a key of its own
 */
@Json
public record CreateTransitKeyRequest(@OmitEmpty String tenant, String name, @OmitEmpty boolean derived) {}
