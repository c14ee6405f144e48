package io.spike.api;

/**
 * Asks for the values of a tenant that is closed to operators, or for all such grants.
 *
 * @param name of the tenant
 * @param reason in the words of who asks; needed for a grant
 * @param seconds how long from now; 0 ends the grant that there is
 */
@Json
public record TenantGrantRequest(String name, @OmitEmpty String reason,
    @OmitEmpty @JsonField(min = 0, max = 86400) long seconds) {}
