package io.spike.api;

import java.util.List;

/**
 * Asks what about policies is probably not meant.
 *
 * @param tenant whose policies, by name; empty for the caller's: a scoped pilot's tenant, or the system tenant
 * @param policies that are not in force, or not in this form; empty to ask about those in force
 */
@Json(required = {})
public record LintRequest(@OmitEmpty String tenant,
    @JsonField(kind = "COPIED_POLICIES") List<PutPolicyRequest> policies) {}
