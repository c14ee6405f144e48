package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A step in an incident.
 *
 * @param actor the SPIFFE ID of the person who took it or, for a revocation, of the controller that verified it; empty for what the
 *     cluster observed itself
 * @param login that identity's {@code ISSUER:SUBJECT}; empty for an SVID
 * @param time when it was recorded
 * @param reason the person's reason, or the evidence
 * @param position the log entry that records it; null if there is none
 */
@Json
public record IncidentEvent(@OmitEmpty String actor, @OmitEmpty String login, Instant time, @OmitEmpty String reason,
    @OmitEmpty @Nullable Position position) {}
