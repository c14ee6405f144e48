package io.spike.api;

/**
 * Asks for the next part of a tenant that moves to another cluster.
 *
 * @param name of the tenant
 * @param taker the import key of the cluster that it is encrypted for
 * @param after the {@code next} of the answer before; empty for the first part
 */
@Json
public record TenantExportRequest(String name, String taker, @OmitEmpty String after) {}
