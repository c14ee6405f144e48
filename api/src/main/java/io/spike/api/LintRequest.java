package io.spike.api;

import java.util.List;

/**
 * Checks policies for likely mistakes.
 *
 * @param tenant the tenant's name; empty for the caller's own: a scoped pilot's tenant, or else the system tenant. With {@code *},
 *     a superuser gets the findings that have advice, for the active policies of all tenants
 * @param policies drafts to check; empty to check the active policies
 */
@Json(required = {})
public record LintRequest(@OmitEmpty String tenant,
    @JsonField(kind = "COPIED_POLICIES") List<PutPolicyRequest> policies) {

  public static final String ALL_TENANTS = "*";
}
