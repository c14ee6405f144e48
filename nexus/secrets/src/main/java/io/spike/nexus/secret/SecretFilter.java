package io.spike.nexus.secret;

import io.spike.api.Renewal;
import io.spike.api.SecretType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a search; a secret must match all.
 *
 * @param type null for any
 * @param expiresBefore null for any {@linkplain SecretState#expiryTime expiry time} and renewal date, or none
 * @param due whether it must be due for renewal
 */
public record SecretFilter(@Nullable SecretType type, LabelSelector selector, @Nullable Instant expiresBefore,
    boolean due) {

  boolean matches(SecretState secret) {
    return (type == null || type == secret.attributes().type()) && selector.matches(secret.attributes().labels())
        && ((expiresBefore == null && !due) || matchesDates(secret, secret.renewal()));
  }

  private boolean matchesDates(SecretState secret, @Nullable Renewal renewal) {
    return (!due || (renewal != null && renewal.isDue(secret.instant())))
        && (isInRange(secret.expiryTime()) || (renewal != null && isInRange(renewal.renewBy())));
  }

  private boolean isInRange(@Nullable Instant date) {
    return expiresBefore == null || (date != null && date.isBefore(expiresBefore));
  }
}
