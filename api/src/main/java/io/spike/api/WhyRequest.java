package io.spike.api;

/**
 * {@code POST /v1/audit/why}, answered by a {@link WhyAnswer}.
 *
 * @param reference id of the request that was denied
 */
@Json
public record WhyRequest(String reference) {}
