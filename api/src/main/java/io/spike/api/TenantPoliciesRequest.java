package io.spike.api;

/**
 * Lists a tenant's own policies.
 *
 * @param tenant the tenant's name
 */
@Json
public record TenantPoliciesRequest(String tenant) {}
