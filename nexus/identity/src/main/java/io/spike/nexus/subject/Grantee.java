package io.spike.nexus.subject;

import io.spike.nexus.access.Principal;
import io.spike.store.policy.IdShape;
import java.util.List;

/**
 * A subject as a policy names it.
 *
 * @param subject its full spelling, with the issuer
 * @param pattern the SPIFFE ID pattern, or the group
 * @param ids the IDs that its callers can have
 * @param example one of its callers; all have the same restrictions
 * @param isBlocked whether it is a login that is blocked
 * @param caveat why it may not be who the author has in mind; empty if nothing suggests that
 */
public record Grantee(String subject, String pattern, List<IdShape> ids, Principal example, boolean isBlocked,
    String caveat) {}
