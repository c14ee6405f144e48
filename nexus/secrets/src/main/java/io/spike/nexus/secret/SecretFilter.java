package io.spike.nexus.secret;

import io.spike.api.SecretType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a search; a secret must match all.
 *
 * @param type null for any
 * @param expiresBefore null for any {@linkplain SecretState#expiryTime expiry time}, or none
 */
public record SecretFilter(@Nullable SecretType type, LabelSelector selector, @Nullable Instant expiresBefore) {

  boolean matches(SecretState secret) {
    Instant expiry = secret.expiryTime();
    return (type == null || type == secret.attributes().type()) && selector.matches(secret.attributes().labels())
        && (expiresBefore == null || (expiry != null && expiry.isBefore(expiresBefore)));
  }
}
