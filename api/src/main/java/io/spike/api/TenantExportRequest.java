package io.spike.api;

/**
 * Requests the next chunk of a tenant export.
 *
 * @param name the tenant's name
 * @param taker the destination cluster's import key
 * @param after {@code next} of the previous response; empty for the first chunk
 * @param withoutHistory whether to leave out the audit history, which may need the audit archive
 */
@Json
public record TenantExportRequest(String name, String taker, @OmitEmpty String after,
    @OmitEmpty boolean withoutHistory) {}
