package io.spike.api;

import java.util.List;

/**
 * The rewritten policies.
 *
 * @param policies those that had to change, each with the same effect as before
 * @param failed the names of those that have to change, but have no valid spelling with the same effect
 */
@Json
public record RespellPoliciesResponse(List<PutPolicyRequest> policies, List<String> failed) {}
