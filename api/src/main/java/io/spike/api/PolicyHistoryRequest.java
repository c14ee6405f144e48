package io.spike.api;

/**
 * {@code POST /v1/acl/history}, answered by a {@link PolicyHistoryAnswer}.
 *
 * @param name of the policy, in force or not
 * @param from where the page begins, the {@code next} of the page before; 0 when absent, which means the newest change
 */
@Json(required = "name")
public record PolicyHistoryRequest(String name, long from) {}
