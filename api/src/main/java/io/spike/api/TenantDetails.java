package io.spike.api;

import io.spike.api.secret.TenantLimit;
import java.time.Instant;
import java.util.Map;

/**
 * A tenant's details.
 *
 * @param number never reused
 * @param state {@code active}, {@code suspended}, {@code sealed} or {@code erased}
 * @param tenantClass empty for none
 * @param limits the limits that are set, by {@link TenantLimit} name
 * @param use the usage, by the same names
 * @param closedToOperator whether superusers need break-glass access to access its values
 * @param shards the number of shards of its tenant-held key; 0 if it has none
 * @param threshold the number of shards needed to reconstruct that key; 0 for none
 * @param certificate the sequence number of the entry that certifies that no node's files contain the erased tenant; 0
 *     for none
 */
@Json
public record TenantDetails(String name, long number,
    @JsonField(oneOf = {"active", "suspended", "sealed", "erased"}) String state, Instant createdAt,
    @JsonField(name = "class") String tenantClass, Map<String, String> labels, Map<String, Long> limits,
    Map<String, Long> use, boolean closedToOperator, @OmitEmpty long shards, @OmitEmpty long threshold,
    @OmitEmpty long certificate) {}
