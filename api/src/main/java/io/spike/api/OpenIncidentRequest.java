package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Names the subject of an incident.
 *
 * @param subject {@code ISSUER:SUBJECT}, a subject such as an email address at any issuer, a SPIFFE ID, or the path of a secret or
 *     folder; {@code /} for all secrets
 * @param tenant the only tenant to cover; empty for all, or for the caller's own
 * @param since the start of the period
 * @param until its end, exclusive
 * @param reason recorded in the log
 * @param after for a preview, {@code next} of the previous response
 */
@Json(required = "subject")
@OmitEmpty
public record OpenIncidentRequest(String subject, String tenant, @Nullable Instant since, @Nullable Instant until,
    String reason, String after) {

  public OpenIncidentRequest after(String next) {
    return new OpenIncidentRequest(subject, tenant, since, until, reason, next);
  }
}
