package io.spike.api;

/** Lists policies. A non-empty filter must equal the stored pattern; if both are set, only the first applies. */
@Json(required = {})
public record ListPoliciesRequest(@JsonField(name = "spiffeidPattern") String spiffeIdPattern, String pathPattern) {}
