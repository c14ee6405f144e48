package io.spike.api;

/**
 * Names a mount alias.
 *
 * @param tenant the tenant that owns it; empty for the caller's own tenant if the caller is a tenant's pilot or auditor, and otherwise
 *     for the system tenant
 * @param path the mount path, with or without a trailing slash; empty in a list request
 */
@Json
public record MountRequest(@OmitEmpty String tenant, @OmitEmpty String path) {}
