package io.spike.nexus.audit;

import io.spike.nexus.access.Permissions;
import io.spike.store.proposal.Caller;
import java.time.Instant;

/**
 * What a caller who had the right is about to be told.
 *
 * @param rights what it asked for
 * @param caller as the record will have it, with the rule that allowed it
 * @param subject what it was about
 * @param request its id
 * @param time when it came
 * @param outcome stable code of what went wrong; empty when it was done
 * @param version of the secret whose values it holds, 0 for none
 * @param giver name of the tenant by whose policy it tells names; empty for the system tenant, and where it tells none
 * @param deadline when the caller will have gone
 */
public record Answer(Permissions rights, Caller caller, String subject, String request, Instant time, String outcome,
    long version, String giver, Instant deadline) {}
