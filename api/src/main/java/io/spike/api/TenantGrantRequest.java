package io.spike.api;

/**
 * Requests or lists break-glass access for a tenant that is closed to operators.
 *
 * @param name the tenant's name
 * @param reason the justification; required to start access
 * @param seconds the duration from now; 0 ends the current access
 */
@Json
public record TenantGrantRequest(String name, @OmitEmpty String reason,
    @OmitEmpty @JsonField(min = 0, max = 86400) long seconds) {}
