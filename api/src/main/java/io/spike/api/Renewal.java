package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a secret's current version should be replaced. It never prevents a read.
 *
 * @param renewBy the date that was set for this version, or else the earliest expiry of its leaf certificates; null if
 *     the secret has only an expiration date
 * @param fromCertificate whether that date comes from a certificate
 * @param dueTime from when the status reports the secret: within 30 days of its renewal or expiration date, and in the
 *     last third of its life
 */
@Json
public record Renewal(@OmitEmpty @Nullable Instant renewBy, @OmitEmpty boolean fromCertificate, Instant dueTime) {

  public boolean isDue(Instant now) {
    return !now.isBefore(dueTime);
  }

  public boolean isOverdue(Instant now) {
    return renewBy != null && !now.isBefore(renewBy);
  }
}
