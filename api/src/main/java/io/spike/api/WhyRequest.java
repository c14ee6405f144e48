package io.spike.api;

/**
 * {@code POST /v1/audit/why}, which returns a {@link WhyAnswer}.
 *
 * @param reference the ID of the denied request
 */
@Json
public record WhyRequest(String reference) {}
