package io.spike.api;

import java.util.OptionalLong;

/**
 * Deletes one of a tenant's own policies.
 *
 * @param tenant the tenant's name
 * @param name the policy's name
 * @param cas the expected active version; empty for no check
 */
@Json
public record DeleteTenantPolicyRequest(String tenant, String name, @OmitEmpty OptionalLong cas) {}
