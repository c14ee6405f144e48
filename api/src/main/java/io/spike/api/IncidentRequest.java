package io.spike.api;

/**
 * Names an incident.
 *
 * @param id its number, after {@code TENANT/} for a tenant's; a tenant's pilots and auditors can omit that
 * @param reason recorded in the log when it is closed or discarded
 * @param after {@code next} of the previous response
 */
@Json(required = "id")
@OmitEmpty
public record IncidentRequest(String id, String reason, String after) {}
