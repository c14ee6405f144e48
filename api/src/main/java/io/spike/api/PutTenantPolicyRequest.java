package io.spike.api;

/**
 * Creates or replaces one of a tenant's own policies.
 *
 * @param tenant the tenant's name
 * @param policy the policy, and the version that it replaces
 */
@Json
public record PutTenantPolicyRequest(String tenant, PutPolicyRequest policy) {}
