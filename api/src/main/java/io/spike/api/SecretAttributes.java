package io.spike.api;

import io.spike.api.secret.AttributeRules;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A secret's type, labels and validity period. They apply to all of its versions. {@link AttributeRules} validates them.
 *
 * @param type who consumes the secret
 * @param spiffeId the only workload that can read a workload secret; empty for other types
 * @param labels keys and values that label selectors match, sorted by key
 * @param annotations other keys and values, sorted by key
 * @param notBefore the first instant at which the values can be read; null for no limit
 * @param expirationDate the first instant at which they can no longer be read; null for no limit
 */
@Json(required = "type")
public record SecretAttributes(@JsonField(absent = "RAW") SecretType type, @OmitEmpty String spiffeId,
    @OmitEmpty Map<String, String> labels, @OmitEmpty Map<String, String> annotations,
    @OmitEmpty @Nullable Instant notBefore, @OmitEmpty @Nullable Instant expirationDate) {

  /** The attributes of a secret that was never given any. */
  public static final SecretAttributes NONE = new SecretAttributes(SecretType.RAW, "", Map.of(), Map.of(), null, null);

  public SecretAttributes {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
  }

  /** Whether both have the same type and SPIFFE ID. */
  public boolean hasConsumerOf(SecretAttributes other) {
    return type == other.type && spiffeId.equals(other.spiffeId);
  }

  public boolean isNotYetValid(Instant time) {
    return notBefore != null && time.isBefore(notBefore);
  }

  public boolean isExpired(Instant time) {
    return expirationDate != null && !time.isBefore(expirationDate);
  }

  public boolean isValid(Instant time) {
    return !isNotYetValid(time) && !isExpired(time);
  }
}
