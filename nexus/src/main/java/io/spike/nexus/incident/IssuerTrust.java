package io.spike.nexus.incident;

import io.spike.api.Issuer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The settings of an issuer that decide whose JWTs it accepts. */
final class IssuerTrust {

  private static final Map<String, Function<Issuer, Object>> FIELDS = new TreeMap<>(
      Map.of("issuer", Issuer::issuer, "audiences", Issuer::audiences, "discoveryUrl", Issuer::discoveryUrl, "jwksUrl",
          Issuer::jwksUrl, "keys", Issuer::keys, "caBundle", Issuer::caBundle, "boundClaims", Issuer::boundClaims,
          "subjectClaim", Issuer::subjectClaim, "clientId", Issuer::clientId, "clientSecret", Issuer::clientSecret));

  private IssuerTrust() {}

  /** The names of those that a write changed. For a new issuer, that is the source of its keys. */
  static List<String> changedFields(Issuer written, Optional<Issuer> before) {
    Issuer old = before.orElseGet(() -> written.toBuilder().discoveryUrl("").jwksUrl("").keys("").build());
    return FIELDS.keySet().stream().filter(field -> !isEqual(field, written, old)).toList();
  }

  /** Those of them that now say where its keys come from. */
  static List<String> changedKeySources(Issuer written, Optional<Issuer> before) {
    return changedFields(written, before).stream().filter(changedFields(written, Optional.empty())::contains).toList();
  }

  static boolean isEqual(String field, Issuer one, Issuer other) {
    Function<Issuer, Object> value = Objects.requireNonNull(FIELDS.get(field));
    return value.apply(one).equals(value.apply(other));
  }
}
