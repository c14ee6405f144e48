package io.spike.api;

/**
 * Changes the settings of a transit key.
 *
 * @param tenant the tenant that owns it; empty for the system tenant
 * @param name its name, after its mount path unless that is {@code transit/}
 * @param deletionAllowed whether the key can be deleted
 * @param autoRotateSeconds the time between automatic rotations: at least 3600, or 0 for none
 */
@Json
public record ConfigureTransitKeyRequest(@OmitEmpty String tenant, String name, boolean deletionAllowed,
    long autoRotateSeconds) {}
