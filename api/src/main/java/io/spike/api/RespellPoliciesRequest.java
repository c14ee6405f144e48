package io.spike.api;

import java.util.List;

/**
 * Policies to rewrite so that a cluster accepts them as new ones.
 *
 * @param tenant the name of their tenant, which need not exist; empty for the caller's own
 * @param policies as they are stored here or elsewhere
 * @param fromGoSpike whether they come from Go SPIKE, where a wildcard allows writing policies
 */
@Json(required = {})
public record RespellPoliciesRequest(@OmitEmpty String tenant,
    @JsonField(kind = "COPIED_POLICIES") List<PutPolicyRequest> policies, @OmitEmpty boolean fromGoSpike) {}
