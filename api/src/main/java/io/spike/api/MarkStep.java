package io.spike.api;

import java.util.List;

/**
 * The non-secret marks to set on one secret, or on all secrets of a tenant.
 *
 * @param tenant empty for the system tenant
 * @param path the secret; empty for the whole tenant
 * @param scope the same, for people
 * @param remove the marks to remove first, because one that the subject has set does not count
 * @param add the marks to set then
 */
@Json
public record MarkStep(String tenant, String path, String scope, List<String> remove, List<String> add) {}
