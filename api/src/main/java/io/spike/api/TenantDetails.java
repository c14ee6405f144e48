package io.spike.api;

import java.time.Instant;
import java.util.Map;

/**
 * What is known about a tenant.
 *
 * @param number never reused
 * @param state {@code active}, {@code suspended}, {@code sealed} or {@code erased}
 * @param tenantClass empty for none
 * @param limits by the names of {@link TenantLimit}, those that are set
 * @param use what it uses of them, by the same names
 * @param closedToOperator whether superusers get no values of it without a grant
 * @param shards into how many the key of its holders is dealt; 0 where the root key alone opens it
 * @param threshold how many of them give that key; 0 for none
 * @param certificate sequence of the entry which says that no node's files have anything of an erased tenant any more; 0 for none
 */
@Json
public record TenantDetails(String name, long number,
    @JsonField(oneOf = {"active", "suspended", "sealed", "erased"}) String state, Instant createdAt,
    @JsonField(name = "class") String tenantClass, Map<String, String> labels, Map<String, Long> limits,
    Map<String, Long> use, boolean closedToOperator, @OmitEmpty long shards, @OmitEmpty long threshold,
    @OmitEmpty long certificate) {}
