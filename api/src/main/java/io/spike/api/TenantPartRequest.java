package io.spike.api;

import io.spike.api.secret.TenantLimit;
import java.util.Map;

/**
 * Updates or lists the limits of a tenant's scopes.
 *
 * @param name the tenant's name
 * @param part the scope's folder within the tenant, such as {@code team-a} or {@code team-a/db}; not needed for a list
 * @param limits by {@link TenantLimit} name; 0 for unlimited, and omitted limits are unchanged
 */
@Json
public record TenantPartRequest(String name, @OmitEmpty String part, @OmitEmpty Map<String, Long> limits) {}
