package io.spike.api;

/**
 * Lists policies. A filter that is not empty must equal the stored pattern; where both are given the first alone counts.
 */
@Json(required = {})
public record ListPoliciesRequest(@JsonField(name = "spiffeidPattern") String spiffeIdPattern, String pathPattern) {}
