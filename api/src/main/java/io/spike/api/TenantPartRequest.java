package io.spike.api;

import java.util.Map;

/**
 * Asks for limits of a part of a tenant, or for those that parts have.
 *
 * @param name of the tenant
 * @param part its folder inside the tenant, such as {@code team-a} or {@code team-a/db}; not asked for in a list
 * @param limits by the names of {@link TenantLimit}; those that are missing stay as they are, 0 is none
 */
@Json
public record TenantPartRequest(String name, @OmitEmpty String part, @OmitEmpty Map<String, Long> limits) {}
