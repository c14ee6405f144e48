package io.spike.api;

/**
 * {@code POST /v1/acl/history}, which returns a {@link PolicyHistoryAnswer}.
 *
 * @param name the policy's name, active or not
 * @param from {@code next} of the previous page; 0 starts at the newest change
 */
@Json(required = "name")
public record PolicyHistoryRequest(String name, long from) {}
