package io.spike.nexus.audit;

import io.spike.nexus.access.Permissions;
import io.spike.store.proposal.Caller;
import java.time.Instant;

/**
 * What is audited about a response that is about to be sent to an authorized caller.
 *
 * @param permissions what was requested
 * @param caller the caller as audited, with the rule that allowed it
 * @param subject what the request was about
 * @param time when the request arrived
 * @param errorCode the stable error code; empty on success
 * @param secretVersion the secret version whose values it contains; 0 for none
 * @param policyTenant the tenant whose policy allowed the names it lists; empty for the system tenant or if it lists
 *     none
 * @param keptUntil until when the caller keeps an offline copy of the version, in nanoseconds since 1970; 0 for no copy
 */
public record AccessEvent(Permissions permissions, Caller caller, String subject, String requestId, Instant time,
    String errorCode,
    long secretVersion, String policyTenant, long keptUntil, Instant deadline) {}
